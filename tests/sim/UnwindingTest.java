package sim;

import static java.time.Duration.ofSeconds;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import cli.Check;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;
import node.Disk;
import node.Invariants;
import node.Node;
import node.Notice;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import sim.event.Event;
import sim.runtime.NodeOutput;

/** A killed process runs no finally blocks. The simulator has to run them, and hides what they do. */
class UnwindingTest {
    private static final class Sleeper extends Node {
        record Bye() implements Notice {}

        private int cleanUps;

        void sleepAndThen(Consumer<Sleeper> cleanUp) {
            try {
                sleep(ofSeconds(100));
            } finally {
                cleanUps++;
                cleanUp.accept(this);
            }
        }
    }

    @AutoClose
    private final Simulator simulator = new Simulator(1);

    private final Cluster<Sleeper> cluster = simulator.cluster(2, Sleeper::new);

    static Stream<Named<Consumer<Sleeper>>> cleanUps() {
        return Stream.of(
                Named.of("sends", node -> node.send("n1", new Sleeper.Bye())),
                Named.of("writes", node -> new Disk(node).append("file", new byte[1])),
                Named.of("declares", node -> new Invariants(node).agree("leader", "another")),
                Named.of("logs", node -> node.log("bye")),
                Named.of("prints", _ -> NodeOutput.stderrOver(System.err).println("bye")),
                Named.of("starts a task", node -> node.go(() -> node.log("bye"))),
                Named.of("throws", _ -> List.of().getFirst()),
                Named.of("fails an assertion", _ -> {
                    throw new AssertionError("unfinished");
                }));
    }

    private Sleeper startSleeping(Consumer<Sleeper> cleanUp) {
        Sleeper node = cluster.node("n0");
        cluster.execute(() -> node.go(() -> {
            new Invariants(node).agree("leader", "n0");
            node.sleepAndThen(cleanUp);
        }));
        cluster.runFor(ofSeconds(1));
        return node;
    }

    private void assertNothingSeenSince(int firstEvent, Sleeper node) {
        assertEquals(1, node.cleanUps, "the block has run");
        assertEquals(List.of(), cluster.log());
        assertEquals(List.of(), cluster.engine().incidents().failures());
        List<Event> events = cluster
                .events()
                .subList(firstEvent, cluster.events().size())
                .stream()
                .filter(event -> !(event instanceof Event.Began || event instanceof Event.Resumes))
                .toList();
        assertEquals(1, events.size(), events::toString);
        assertInstanceOf(Event.Ended.class, events.getFirst());
    }

    @ParameterizedTest
    @MethodSource("cleanUps")
    void aCrashHidesAFinallyBlockThat(Consumer<Sleeper> cleanUp) {
        Sleeper node = startSleeping(cleanUp);
        int before = cluster.events().size();

        cluster.crash("n0");
        cluster.runFor(ofSeconds(1));

        assertNothingSeenSince(before, node);
        cluster.restart("n0");
        assertEquals(0, cluster.evaluate(() -> new Disk(cluster.node("n0")).size("file")));
    }

    @ParameterizedTest
    @MethodSource("cleanUps")
    void theEndOfARunHidesAFinallyBlockThat(Consumer<Sleeper> cleanUp) {
        Sleeper node = startSleeping(cleanUp);
        int before = cluster.events().size();

        simulator.close();

        assertNothingSeenSince(before, node);
    }

    @Test
    void theJudgePassesANodeWhoseFinallyBlockFailsOnlyWhenUnwound(@TempDir Path folder) throws IOException {
        String rounds = """
            atMostEvery(java.time.Duration.ZERO, () -> {
                String outcome = null;
                try {
                    sleep(java.time.Duration.ofMillis(100));
                    outcome = "done";
                } finally {
                    log(outcome.strip());
                }
            });
            on(Generate.class,\
            """;
        String solution = Files.readString(Path.of("challenges", "2.java"));
        assertTrue(solution.contains("on(Generate.class,"));
        Files.createSymbolicLink(folder.resolve("shared"), Path.of("shared").toAbsolutePath());
        Path file = Files.createDirectory(folder.resolve("src")).resolve("2-rounds.java");
        Files.writeString(file, solution.replace("on(Generate.class,", rounds));

        Check check =
                Check.run("check", file.toString(), "--strict", "--faults", "crash", "--rate", "5", "--seed", "1");

        assertEquals(0, check.exit(), check::toString);
    }
}
