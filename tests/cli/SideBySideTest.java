package cli;

import static org.junit.jupiter.api.Assertions.assertEquals;

import bench.check.SideBySide;
import bench.check.Target;
import bench.process.ShellNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SideBySideTest {
    @TempDir
    Path folder;

    /** Checks a node that fails with this error in the first two runs, and is correct afterwards. */
    private Check failingAtFirst(int code) throws IOException {
        Path correct = ShellNode.echo(Files.createDirectory(folder.resolve("correct")), ":");
        String onStart = "cd '%s'; mkdir first || mkdir second || exec '%s'".formatted(folder, correct);
        Path node = ShellNode.failing(folder, onStart, code);
        return Check.run("check", "1", "--bin=" + node, "--jobs=2", "--time-limit=0.1", "--rate=50", "--no-story");
    }

    /** A rare deadlock does not repeat, so a second run would hide it. */
    @Test
    void aSeedThatTimedOutGetsNoSecondChance() throws IOException {
        failingAtFirst(0).failsWith("never ok");
    }

    @ParameterizedTest
    @CsvSource({"4, 2, 4", "4, 64, 4", "3c, 2, 3", "3d, 2, 1", "3d, 8, 1", "5c, 2, 1", "5c, 8, 4"})
    void lightRunsShareACoreButTimedOnesRunAlone(String stage, int cores, int runs) {
        assertEquals(runs, SideBySide.runs(Target.named(stage).trials(List.of()), cores));
    }
}
