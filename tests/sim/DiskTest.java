package sim;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.time.Duration.ofSeconds;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import cli.Check;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BiConsumer;
import node.Disk;
import node.Node;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import testing.FullRun;
import testing.RealTime;

/** What a crash leaves of a node's files. */
class DiskTest {
    private static final String DURABLE_NODE = "tests/sim/nodes/3a-on-disk.java";

    private static final class Writer extends Node {
        private final Disk disk = new Disk(this);
        private String recovered;

        Writer() {
            whenInitialised(() -> recovered = read());
        }

        void append(String text) {
            disk.append("file", text.getBytes(UTF_8));
        }

        String read() {
            return new String(disk.read("file"), UTF_8);
        }
    }

    @TempDir
    private Path folder;

    /** Returns the contents that the file has after {@code writes} and a crash, over many seeds. */
    private static Set<String> survivors(BiConsumer<Cluster<Writer>, Writer> writes) {
        var found = new TreeSet<String>();
        for (long seed = 1; seed <= 100; seed++) {
            try (var simulator = new Simulator(seed)) {
                Cluster<Writer> cluster = simulator.cluster(1, Writer::new);
                cluster.execute(() -> writes.accept(cluster, cluster.node("n0")));
                cluster.restart("n0");
                found.add(cluster.node("n0").recovered);
            }
        }
        return found;
    }

    @Test
    void aCrashKeepsWhatWasSyncedAndAnyPrefixOfTheRest() {
        assertEquals(Set.of("ab", "abc", "abcd", "abcde", "abcdef"), survivors((_, node) -> {
            node.append("ab");
            node.disk.sync();
            node.append("cd");
            node.append("ef");
            assertEquals("abcdef", node.read());
        }));
    }

    @Test
    void replaceAndTruncateAreAtomic() {
        assertEquals(Set.of("old", "newer", "ne"), survivors((_, node) -> {
            node.append("old");
            node.disk.sync();
            node.disk.replace("file", "newer".getBytes(UTF_8));
            node.disk.truncate("file", 2);
            node.disk.truncate("file", 10);
        }));
    }

    @Test
    void aSyncDoesNotCoverWritesThatComeWhileItWaits() {
        assertEquals(Set.of("a", "ab"), survivors((_, node) -> {
            node.append("a");
            node.go(() -> node.append("b"));
            node.disk.sync();
            assertEquals("ab", node.read());
        }));
    }

    @Test
    void aCrashedNodeCannotWriteFromAFinallyBlock() {
        assertEquals(Set.of(""), survivors((cluster, node) -> {
            node.go(() -> {
                try {
                    node.sleep(ofSeconds(10));
                } finally {
                    node.append("late");
                }
            });
            cluster.runFor(ofSeconds(1));
        }));
    }

    @Test
    void misuseIsExplained() {
        var tooEarly = assertThrows(IllegalStateException.class, () -> new Writer().read());
        assertTrue(tooEarly.getMessage().contains("whenInitialised()"), tooEarly.getMessage());
        try (var simulator = new Simulator(1)) {
            Cluster<Writer> cluster = simulator.cluster(1, Writer::new);
            assertThrows(
                    IllegalArgumentException.class,
                    () -> cluster.execute(() -> cluster.node("n0").disk.read("../other")));
        }
    }

    private static Check underPowerLoss(String file) {
        return Check.run("check", file, "--faults", "power-loss", "--rate", "200", "--time-limit", "2", "--strict");
    }

    @Test
    void aNodeThatSyncsBeforeItRepliesSurvivesPowerLoss() {
        Check check = underPowerLoss(DURABLE_NODE);
        assertEquals(0, check.exit(), check::toString);
    }

    @Test
    void aNodeThatRepliesBeforeItSyncsLosesValues() throws IOException {
        String source = Files.readString(Path.of(DURABLE_NODE)).replace("disk.sync();", "go(disk::sync);");
        Path file = Files.writeString(folder.resolve("3a-replies-first.java"), source.replaceAll("(?m)^//.*\n", ""));
        Check check = underPowerLoss(file.toString());
        assertEquals(1, check.exit(), check::toString);
        assertTrue(check.out().contains("lost (") && check.out().contains("1 power loss"), check.out());
    }

    @Test
    @FullRun
    @RealTime
    @Tag(RealTime.ALONE)
    void aProcessKeepsItsDataAcrossSigkill() {
        Check check = Check.run(
                "check", DURABLE_NODE, "--processes", "--nemesis", "kill", "--rate", "50", "--time-limit", "5");
        assertEquals(0, check.exit(), check::toString);
        Check inMemory =
                Check.run("check", "3a", "--processes", "--nemesis", "kill", "--rate", "50", "--time-limit", "5");
        assertTrue(inMemory.exit() == 1 && inMemory.out().contains("lost ("), inMemory::toString);
    }
}
