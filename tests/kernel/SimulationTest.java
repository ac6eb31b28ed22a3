package kernel;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import bench.report.HistoryFile;
import bench.run.Arguments;
import bench.run.Limits;
import bench.run.Outcome;
import bench.run.Simulation;
import bench.run.Trial;
import bench.run.Verdict;
import bench.source.NodeSource;
import bench.source.SourceProblem;
import java.io.IOException;
import java.io.StringWriter;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;
import node.Node;
import node.Request;
import node.RpcError;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

/** What the clients of a simulated run do, and how its messages are counted. */
class SimulationTest {
    private static final String PARTITIONED =
            "-w broadcast --node-count 5 --time-limit 20 --rate 10 --nemesis partition";

    private static Outcome run(String stage, String arguments, long seed) {
        try {
            var options = Arguments.parse(arguments, List.of());
            var nodes = NodeSource.read(Path.of("challenges", stage + ".java")).load();
            return new Simulation(nodes, new Trial(options, Limits.NONE), seed).run();
        } catch (SourceProblem e) {
            throw new IllegalStateException(e);
        }
    }

    private static String bytes(Outcome outcome) throws IOException {
        var text = new StringWriter();
        HistoryFile.write(outcome.history(), text);
        return text.toString();
    }

    @Test
    void anotherSeedGivesAnotherHistory() throws IOException {
        assertNotEquals(bytes(run("3c", PARTITIONED, 7)), bytes(run("3c", PARTITIONED, 8)));
    }

    // ---- the phases ----

    @Test
    void operationsAreBegunAtTheRateAndUntilTheLimit() {
        var outcome = run("1", "-w echo --node-count 1 --concurrency 10 --time-limit 20 --rate 50", 1);
        assertEquals(Verdict.PASS, outcome.verdict());
        assertEquals(1000, outcome.stats().invocations(), 120);
        assertTrue(outcome.history().ops().getLast().timeNanos() < 20_100_000_000L);
        assertEquals(outcome.stats().invocations(), outcome.stats().oks());
    }

    record Echo(JsonNode echo) implements Request<EchoOk> {}

    record EchoOk(JsonNode echo) {}

    /** Maelstrom's clients do not even look at what is no answer. */
    @Test
    void aClientAnswersNobody() {
        var errors = new HashSet<Integer>();
        Supplier<Node> curious = () -> new Node() {
            {
                on(Echo.class, (m, from) -> {
                    errors.add(assertThrows(RpcError.class, () -> rpc(from, m)).code());
                    return new EchoOk(m.echo());
                });
            }
        };
        var options = Arguments.parse("-w echo --node-count 1 --time-limit 5", List.of());
        var outcome = new Simulation(curious, new Trial(options, Limits.NONE), 1).run();
        assertEquals(Set.of(RpcError.TIMEOUT), errors);
        assertEquals(2 + 3 * outcome.stats().invocations(), outcome.stats().allMessages());
    }

    /** One init and one answer for each node, one topology, a request and an answer for each operation. */
    @Test
    void everyMessageIsCounted() {
        var outcome = run("3a", "-w broadcast --node-count 1 --time-limit 20 --rate 10", 1);
        assertEquals(0, outcome.stats().serverMessages());
        assertEquals(2 + 2 + 2 * outcome.stats().invocations(), outcome.stats().allMessages());
    }
}
