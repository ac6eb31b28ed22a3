package explain;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import bench.explain.Explanation;
import bench.explain.ExplanationText;
import bench.explain.Investigation;
import bench.explain.Investigation.Found;
import bench.explain.finding.Cost;
import bench.explain.graph.EventGraph;
import bench.explain.limits.MissedLimit;
import bench.gallery.Exhibit;
import bench.run.Failure;
import bench.run.Limits;
import bench.run.Simulation;
import bench.run.Trial;
import bench.source.NodeSource;
import bench.source.SourceProblem;
import bench.workload.Workloads;
import java.nio.file.Path;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Each node is correct, but sends too many messages or is too slow for one reason. */
class MissedLimitTest {
    private static final String RUN = "-w broadcast --node-count 25 --rate 100 --latency 100 --time-limit 2";
    private static final String BOXED = "tests/explain/nodes/broadcast-compares-boxed.java";

    private static final Pattern SHARE = Pattern.compile("(\\d+\\.\\d) (bring|are|ask|carry|repeat) ");
    private static final Pattern DELAY = Pattern.compile("(\\d+) ms (in the network|waiting at nodes|at n)");

    private record Explained(Failure failure, Found found) {
        Explanation explanation() {
            return found.explanation();
        }

        String text() {
            return String.join("\n", ExplanationText.of(explanation()));
        }
    }

    @Tag("long")
    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
        # node                                     | limit | cause              | fact                     | line
        tests/story/nodes/broadcast-again-too-soon | 30    | redundant messages | repeat an unacknowledged | PERIOD
        tests/story/nodes/broadcast-polls-all      | 30    | redundant messages | carry no value           | rpc(
        tests/story/nodes/3d-tells-back            | 30    | redundant messages | had already received     | rpc(
        tests/gallery/nodes/3d-grid                | 30    | redundant messages | had already received     | rpc(
        tests/gallery/nodes/3e-everyone            | 20    | not batched        | carries 1.0 values       | rpc(
        challenges/variants/3d-tree4               | 20    | not batched        | carries 1.0 values       | rpc(
        """)
    void accountsForEveryMessage(String node, double limit, String cause, String fact, String line)
            throws SourceProblem {
        Explained result = explain(node + ".java", RUN, new Limits(limit, null, null));
        assertExplains(result, cause, fact, line);
        double measured = result.explanation().overrun().measured();
        assertEquals(measured, sumOfCosts(result), 1e-9, result::text);
        assertEquals(measured, sum(SHARE, result.explanation().why()), 0.3, result::text);
    }

    @Tag("long")
    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
        # node                                   | cause     | fact                         | line
        tests/story/nodes/broadcast-peer-by-peer | slow path | during which it awaited      | rpc(
        tests/story/nodes/broadcast-shows-later  |           | after it had arrived there   | inbox.add(
        tests/gallery/nodes/3d-long-batches      | slow path | until a timer fired          | ofSeconds(1)
        challenges/variants/3d-line              | slow path | hops from                    | rpc(
        """)
    void accountsForTheLatency(String node, String cause, String fact, String line) throws SourceProblem {
        Explained result = explain(node + ".java", RUN, new Limits(null, 400.0, null));
        assertExplains(result, cause, fact, line);
        double measured = result.explanation().overrun().measured();
        assertEquals(measured, sum(DELAY, result.explanation().why()), 1, result::text);
    }

    @Test
    void citesTheHandlerOfAnAcknowledgementThatHasNoEffect() throws SourceProblem {
        String run = "-w broadcast --node-count 3 --rate 200 --latency 100 --time-limit 2";
        Explained result = explain(BOXED, run, new Limits(4.0, null, null));
        String fact = "repeat a message whose reply had already arrived";
        assertExplains(result, "redundant messages", fact, "==");

        var wire = EventGraph.of(
                result.found().outcome().history(), Wire.of(result.found().trace()));
        MissedLimit fromWire = MissedLimit.of(result.failure(), result.failure().trial(), wire);
        String breakdown = result.explanation().why().split(" For example")[0];
        assertTrue(fromWire.finding().statement().startsWith(breakdown), fromWire.finding()::statement);
        assertTrue(fromWire.finding().lines().isEmpty());
    }

    @Tag("long")
    @Test
    void tracesAShorterRunOfAFloodButCountsTheWholeRun() throws SourceProblem {
        Explained result = explain(BOXED, RUN.replace("limit 2", "limit 10"), new Limits(30.0, null, null));
        assertExplains(result, "redundant messages", "In a shorter run", "==");
        assertEquals(result.explanation().overrun().measured(), sumOfCosts(result), 1e-9, result::text);
    }

    private static void assertExplains(Explained result, String cause, String fact, String line) {
        Explanation explanation = result.explanation();
        assertEquals(cause, explanation.cause(), result::text);
        assertTrue(explanation.why().contains(fact), result::text);
        assertTrue(explanation.quotes().stream().anyMatch(quote -> quote.text().contains(line)), result::text);
    }

    private static double sumOfCosts(Explained result) {
        return result.explanation().overrun().costs().stream()
                .mapToDouble(Cost::msgsPerOp)
                .sum();
    }

    private static double sum(Pattern figure, String statement) {
        return figure.matcher(statement)
                .results()
                .mapToDouble(match -> Double.parseDouble(match.group(1)))
                .sum();
    }

    private static Explained explain(String file, String run, Limits limits) throws SourceProblem {
        NodeSource source = NodeSource.read(Path.of(file));
        var trial = new Trial(Exhibit.trials(run).getFirst().options(), limits);
        var nodes = source.load();
        var failure = new Failure(trial, Simulation.run(nodes, Workloads.named("broadcast"), trial, 1));
        var investigation = new Investigation(source, nodes, () -> {});
        return new Explained(
                failure, investigation.investigate(file, failure, "").orElseThrow());
    }
}
