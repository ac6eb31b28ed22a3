package raft;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import bench.cli.Check;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

/** Each solution of stage 8 passes its stage, and fails what the next stage adds. */
@Isolated
class RaftStagesTest {
    private static final List<String> STAGES = List.of("8a", "8b", "8c", "8d");

    private static Check check(String line) {
        return Check.run(("check " + line).split(" "));
    }

    private static void assertPasses(Check check) {
        assertEquals(0, check.exit(), check::toString);
    }

    private static void assertFailsWith(String text, Check check) {
        assertTrue(check.exit() == 1 && check.out().contains(text), check::toString);
    }

    @Test
    void check8RunsAllFour() {
        Check check = check("8 --strict --seeds 3");
        assertPasses(check);
        List<String> rows = check.out()
                .lines()
                .map(line -> line.split(" ")[0])
                .filter(STAGES::contains)
                .toList();
        assertEquals(STAGES, rows);
    }

    @Test
    void withoutADiskACrashBreaksAnInvariant() {
        assertFailsWith("broke the invariant", check("8b --faults power-loss --no-story"));
    }

    @Test
    @Tag("long")
    void aShrunkStressRunKeepsThreeNodes() {
        assertFailsWith("shrunk to 3 nodes", check("challenges/variants/8a-no-votes.java --stress --seed 7"));
    }

    @Test
    void withoutSnapshotsTheDiskFills() {
        assertFailsWith("filled its disk", check("8c --disk-quota 64"));
    }

    @Test
    @Tag("long")
    void aPlainCheckCatchesALeaseOnTheWallClock() {
        assertFailsWith("nonlinearizable", check("challenges/variants/8b-lease.java --no-story"));
    }

    @Test
    @Tag("long")
    void allPassWithAnElectionTimeoutOfOneSecond(@TempDir Path folder) throws IOException {
        Path challenges =
                Files.createDirectories(folder.resolve("challenges/raft")).getParent();
        Files.createSymbolicLink(folder.resolve("shared"), Path.of("shared").toAbsolutePath());
        try (Stream<Path> parts = Files.list(Path.of("challenges/raft"))) {
            for (Path part : parts.toList()) {
                Files.copy(part, folder.resolve(part));
            }
        }
        for (String stage : STAGES) {
            String source = Files.readString(Path.of("challenges", stage + ".java"));
            assertEquals(stage.equals("8a"), source.contains("TIMEOUT = Duration.ofMillis(150)"), stage);
            Path file = challenges.resolve(stage + ".java");
            Files.writeString(
                    file, source.replace("TIMEOUT = Duration.ofMillis(150)", "TIMEOUT = Duration.ofMillis(1000)"));
            assertPasses(Check.run("check", file.toString(), "--seeds", "20"));
        }
    }

    /** A power loss kills all processes at once, so no peer can make up for a write that the disks have lost. */
    @Test
    @Tag("long")
    void processesKeepAcknowledgedWritesAcrossSigkill() {
        assertPasses(check("8c --processes --seed 1 --nemesis kill,power-loss --nemesis-interval 4 --time-limit 30"));
    }
}
