package bench.process;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import bench.launch.Executable;
import bench.source.SourceProblem;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import testing.FullRun;
import tools.measure.LongLog;

/** Nodes whose log grows. */
@FullRun
class LongLogTest {
    @Test
    void itIsMeasuredAtEachSize(@TempDir Path folder) throws IOException, SourceProblem {
        var node = Executable.make(Path.of("challenges/variants/5c-hardened.java"), folder.resolve("5c-hardened"));
        var command = List.of("/bin/sh", node.script().toString()); // see Script.executable
        var measured = LongLog.measure(command, 2, List.of(200, 3_000));
        assertEquals(
                List.of(200, 3_000), measured.stream().map(LongLog::messages).toList());
        for (var log : measured)
            assertTrue(log.sendMicros() > 0 && log.pollMicros() > 0 && log.readMegabytes() > 0, log::toString);
    }
}
