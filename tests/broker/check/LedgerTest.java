package broker.check;

import static org.junit.jupiter.api.Assertions.assertEquals;

import broker.check.Api.Position;
import broker.check.Ledger.Defect;
import broker.check.Ledger.Finding;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

final class LedgerTest {
    private final Ledger ledger = new Ledger(3);

    @BeforeEach
    void acknowledgeThreeRecords() {
        for (int number = 0; number < 3; number++) {
            ledger.acknowledged(number, new Position(0, number));
        }
    }

    /** Reads partition 0, in which these records have the offsets from 0 up. */
    private void readLog(int... numbers) {
        for (int offset = 0; offset < numbers.length; offset++) {
            ledger.read(new Position(0, offset), Ledger.value(numbers[offset]));
        }
    }

    private List<Defect> defects() {
        return ledger.findings().stream().map(Finding::defect).toList();
    }

    @Test
    void anIntactLogHasNoDefects() {
        readLog(0, 1, 2);
        assertEquals(List.of(), ledger.findings());
        assertEquals(3, ledger.recordsRead());
    }

    @Test
    void aTruncatedLogHasLostRecords() {
        readLog(0);
        var example = "record 1 was acknowledged at partition 0, offset 1, but was not read";
        assertEquals(List.of(new Finding(Defect.LOST, 2, example)), ledger.findings());
    }

    @ParameterizedTest
    @CsvSource({"0 1 2 2, DUPLICATED", "0 2 1, MOVED", "0 1 2 3, CORRUPT"})
    void aLogThatDiffersFromTheAcknowledgementsHasADefect(String log, Defect defect) {
        readLog(Stream.of(log.split(" ")).mapToInt(Integer::parseInt).toArray());
        assertEquals(List.of(defect), defects());
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "2 2 2", "-1 -1", "text"})
    void aDamagedValueDoesNotCountAsItsRecord(String value) {
        readLog(0, 1);
        ledger.read(new Position(0, 2), value);
        assertEquals(List.of(Defect.LOST, Defect.CORRUPT), defects());
    }
}
