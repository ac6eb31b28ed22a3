package bench.explain;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import bench.explain.experiment.Replays;
import bench.explain.finding.Advice;
import bench.explain.finding.Cause;
import bench.explain.finding.Cost;
import bench.explain.graph.EventGraph;
import bench.explain.limits.MissedLimit;
import bench.gallery.Exhibit;
import bench.run.Failure;
import bench.run.Limits;
import bench.run.Trial;
import bench.source.NodeSource;
import bench.source.SourceProblem;
import java.nio.file.Path;
import java.util.Optional;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import sim.event.Recorder;
import sim.event.Trace;
import testing.Runs;

/** Each node is correct, but sends too many messages or is too slow for one reason. */
class MissedLimitTest {
    private static final String RUN = "-w broadcast --node-count 9 --rate 30 --latency 100 --time-limit 2";
    private static final String BOXED = "tests/bench/explain/nodes/broadcast-compares-boxed.java";
    private static final Limits FEW_MESSAGES = new Limits(1.0, null, null);

    private static final Pattern SHARE = Pattern.compile("(\\d+\\.\\d) (deliver|are|repeat) ");
    private static final Pattern DELAY = Pattern.compile("(\\d+) ms (in the network|waiting to be sent|at n)");

    private record Run(Failure failure, Trace trace) {
        MissedLimit explain(Trace events) {
            return MissedLimit.of(failure, EventGraph.of(failure.outcome().history(), events));
        }
    }

    @Tag("long")
    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
        # node                                       | fact                                | advice
        tests/gallery/nodes/broadcast-again-too-soon | the response to the first arrived   | WAIT_FOR_RESPONSE
        tests/gallery/nodes/broadcast-polls-all      | repeat an earlier message           |
        tests/gallery/nodes/3d-grid                  | are first sends without a new value | BATCH
        """)
    void accountsForEveryMessage(String node, String fact, Advice advice) throws SourceProblem {
        Run run = run(node + ".java", RUN, FEW_MESSAGES);
        MissedLimit limit = run.explain(run.trace());
        assertAccountsForMessages(limit, fact);
        assertEquals(Optional.ofNullable(advice), limit.finding().advice());
    }

    @Tag("long")
    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
        # node                                   | fact
        tests/gallery/nodes/broadcast-peer-by-peer | times one after another
        tests/gallery/nodes/broadcast-shows-later  | and then
        tests/gallery/nodes/3d-long-batches      | after a timer fired
        challenges/variants/3d-grid              | 0 ms waiting to be sent
        """)
    void accountsForTheLatency(String node, String fact) throws SourceProblem {
        Run run = run(node + ".java", RUN, new Limits(null, 100.0, null));
        MissedLimit limit = run.explain(run.trace());
        assertTrue(limit.finding().statement().contains(fact), limit::toString);
        assertEquals(limit.overrun().measured(), sum(DELAY, limit), limit::toString);
    }

    @Test
    void showsAnAcknowledgementThatHasNoEffect() throws SourceProblem {
        Run run = run(BOXED, "-w broadcast --node-count 3 --rate 200 --latency 100 --time-limit 2", FEW_MESSAGES);
        MissedLimit limit = run.explain(run.trace());
        assertAccountsForMessages(limit, "times; the response to the first arrived after 20");
        assertEquals(Optional.of(Advice.SEND_ONLY_CHANGES), limit.finding().advice());

        MissedLimit fromWire = run.explain(Wire.of(run.trace()));
        assertAccountsForMessages(fromWire, limit.finding().statement().split(" For example")[0]);
    }

    @Tag("long")
    @Test
    void tracesAShorterRunOfAFloodButCountsTheWholeRun() throws SourceProblem {
        NodeSource source = NodeSource.read(Path.of(BOXED));
        var replays = new Replays(source, source.load(), () -> {});
        Trial whole = trial("-w broadcast --node-count 25 --rate 300 --latency 100 --time-limit 3", FEW_MESSAGES);
        var failure = new Failure(whole, replays.run(whole, 1, Recorder.NONE));

        TracedSample sample = TracedSample.of(failure, replays);
        var graph = EventGraph.of(sample.outcome().history(), sample.trace());
        MissedLimit limit = MissedLimit.ofSample(failure, graph);

        assertTrue(graph.messages().size() < 41_000, () -> graph.messages().size() + " messages");
        assertTrue(limit.finding().statement().startsWith("In a shorter sample"), limit::toString);
        assertEquals(limit.overrun().measured(), sumOfCosts(limit), 1e-9, limit::toString);
    }

    private static void assertAccountsForMessages(MissedLimit limit, String fact) {
        assertEquals(Optional.of(Cause.EXCESS_MESSAGES), limit.finding().cause());
        assertTrue(limit.finding().statement().contains(fact), limit::toString);
        assertEquals(limit.overrun().measured(), sumOfCosts(limit), 1e-9, limit::toString);
        assertEquals(limit.overrun().measured(), sum(SHARE, limit), 0.2, limit::toString);
    }

    private static double sumOfCosts(MissedLimit limit) {
        return limit.overrun().costs().stream().mapToDouble(Cost::msgsPerOp).sum();
    }

    private static double sum(Pattern figure, MissedLimit limit) {
        return figure.matcher(limit.finding().statement())
                .results()
                .mapToDouble(match -> Double.parseDouble(match.group(1)))
                .sum();
    }

    private static Trial trial(String options, Limits limits) {
        return new Trial(Exhibit.trials(options).getFirst().options(), limits);
    }

    private static Run run(String file, String options, Limits limits) throws SourceProblem {
        NodeSource source = NodeSource.read(Path.of(file));
        Trial trial = trial(options, limits);
        Trace trace = Trace.withoutStates();
        var outcome = Runs.simulate(source.loadProbed(), trial, 1, trace);
        return new Run(new Failure(trial, outcome), trace);
    }
}
