package hostile;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import bench.run.Outcome;
import bench.run.Stage;
import bench.run.Verdict;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import testing.FullRun;
import testing.Matrix;

/**
 * Nodes that get hostile lines besides what they are asked: they live on, are right, and hold no more than they would without.
 * The whole dose is taken with the environment variable {@code HOSTILE_LINES=100000}, lines a node; then all stages take it.
 */
class HostileTest {
    private static final String WHOLE_DOSE = System.getenv("HOSTILE_LINES");
    private static final int SMALL_DOSE = 1400;
    static final int LINES = WHOLE_DOSE == null ? SMALL_DOSE : Integer.parseInt(WHOLE_DOSE);

    /** Valid polls among the lines change which requests of 5c share a round, and so how many slots it caches. */
    private static final int OBJECTS_OF_A_FEW_ROUNDS = 35;

    static Stream<String> stagesInSimulation() {
        return WHOLE_DOSE == null
                ? Matrix.named(List.of("1", "2", "3e", "4", "5c", "6c"), "4").stream()
                : Stage.ALL.stream().map(Stage::id);
    }

    @ParameterizedTest
    @MethodSource("stagesInSimulation")
    void inSimulation(String id) {
        var stage = Stage.find(id).orElseThrow();
        assertWithstandsInSimulation(stage, Siege.file(stage));
    }

    @ParameterizedTest
    @ValueSource(strings = {"3e", "4", "5c", "6c"})
    @FullRun
    void hardenedInSimulation(String id) {
        var stage = Stage.find(id).orElseThrow();
        assertWithstandsInSimulation(stage, Path.of("challenges", "variants", id + "-hardened.java"));
    }

    private static void assertWithstandsInSimulation(Stage stage, Path file) {
        var quiet = Siege.none(stage, file);
        var siege = Siege.of(stage, file, HostileLines.of(file, quiet.messages()), LINES);
        assertEquals(List.of(), siege.escaped());
        assertPasses(siege.outcome());
        assertTrue(siege.delivered() > LINES / 3, "most lines are no messages at all");
        int allowance = file.endsWith("5c.java") ? OBJECTS_OF_A_FEW_ROUNDS : 0;
        for (int node = 0; node < held(quiet).size(); node++) {
            assertEquals(held(quiet).get(node), held(siege).get(node), allowance, "objects of n" + node);
        }
    }

    private static List<Integer> held(Siege siege) {
        return siege.nodes().stream().map(Reach::of).toList();
    }

    /** To the bench a stranger that is answered is a client that has gone. */
    private static void assertPasses(Outcome outcome) {
        var anomalies = outcome.anomalies().stream()
                .filter(anomaly -> !anomaly.type().equals("late answer"))
                .toList();
        assertEquals(List.of(), anomalies);
        assertEquals(Verdict.PASS, outcome.verdict(), outcome.opinion().vacuous());
    }
}
