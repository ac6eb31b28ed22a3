package broker.check;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Only a broker that the nemesis has damaged may exit, and only with the right code and message. */
@DisabledOnOs(OS.WINDOWS)
final class RefusalTest {
    @TempDir
    private Path folder;

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        true  | echo error: damaged file; exit 1                | true
        true  | echo error: damaged file; echo INFO x; exit 1   | true
        true  | echo error: damaged file; exit 2                | false
        true  | echo error: out of memory; exit 1               | false
        false | echo error: damaged file; exit 1                | false
        """)
    void anExitIsARefusalOrAFailure(boolean isDamaged, String script, boolean isRefusal) {
        var program = BrokerProgram.of(List.of("/bin/sh", "-c", script));
        var broker = new BrokerProcess("n0", Ports.free(List.of()), program, folder);
        if (isDamaged) {
            broker.allowRefusal("error: damaged");
        }
        broker.start(List.of());
        try {
            while (!broker.hasRefused() && broker.unexpectedExit().isEmpty()) {
                Thread.yield();
            }
            assertEquals(isRefusal, broker.hasRefused());
            assertEquals(isRefusal, broker.unexpectedExit().isEmpty());
        } finally {
            broker.kill();
        }
    }
}
