package bench.checker;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import bench.checker.linearizable.LinearizabilityChecker;
import bench.checker.txn.ListAppendChecker;
import bench.checker.txn.RegisterChecker;
import bench.edn.Recorded;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Runs of two nodes and eight threads that Maelstrom 0.2.4 recorded: the verdict must be its. What it found there stands beside;
 * under strict models Elle tells a cycle within one process as one in real time, and gives up on some of the subtler ones.
 */
class TxnRecordedRunsTest {
    private static void assertFound(String failures, String warnings, Findings findings) {
        assertEquals(failures, String.join(" ", TxnHistory.failures(findings)));
        assertEquals(warnings, String.join(" ", TxnHistory.warnings(findings)));
        assertNull(findings.vacuous());
    }

    @ParameterizedTest
    @CsvSource({
        // G1a dirty-update
        "append-abort, strict-serializable, dirty-update G1a",
        // duplicate-elements
        "append-retry-dup, read-committed, duplicate-elements",
        // G-nonadjacent-item(-realtime) G-single-item(-realtime) G0(-realtime) G1c(-realtime) G2-item(-realtime)
        // cycle-search-timeout incompatible-order lost-update
        "append-two-nodes, strict-serializable, incompatible-order lost-update G0 G1c G-single-item"
                + " G0-process G1c-process G-single-item-process G0-realtime G-single-item-realtime",
        // G2-item
        "append-write-skew, strict-serializable, G2-item",
        // none
        "append-write-skew-si, snapshot-isolation, ''"
    })
    void lists(String run, String model, String failures) throws IOException {
        assertFound(failures, "", new ListAppendChecker(List.of(model), 8, 2).check(Recorded.lists(run)));
    }

    @ParameterizedTest
    @CsvSource({
        // G1a
        "rw-abort, read-committed, G1a, ''",
        // none
        "rw-internal-rc, read-committed, '', internal",
        // G-nonadjacent-item-realtime G-single-item-realtime
        "rw-stale, strict-serializable, G-single-item-process G-single-item-realtime, ''",
        // none
        "rw-stale-ser, serializable, '', ''",
        // G-nonadjacent-item G2-item lost-update
        "rw-two-nodes, serializable, lost-update G-nonadjacent-item G2-item, nothing-shared",
        // not judged under this model, but rw-two-nodes-rc is the same node and valid
        "rw-two-nodes, read-committed, '', nothing-shared"
    })
    void registers(String run, String model, String failures, String warnings) throws IOException {
        assertFound(failures, warnings, new RegisterChecker(List.of(model), 8, 2).check(Recorded.registers(run)));
    }

    @ParameterizedTest
    @CsvSource({"linkv-good, ''", "linkv-stale, nonlinearizable", "linkv-cas-broken, nonlinearizable"})
    void singleKeys(String run, String failures) throws IOException {
        assertFound(failures, "", new LinearizabilityChecker().check(Recorded.singleKeys(run)));
    }
}
