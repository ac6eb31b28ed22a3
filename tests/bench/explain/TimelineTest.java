package bench.explain;

import static java.time.Duration.ofMillis;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static testing.Texts.assertContains;

import bench.explain.Investigation.Found;
import bench.explain.graph.EventGraph;
import bench.explain.story.TracePromise;
import bench.run.Outcome;
import bench.run.Trial;
import bench.source.NodeSource;
import bench.source.SourceProblem;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import node.Node;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import sim.event.Event;
import sim.event.Trace;
import sim.fault.FaultSchedule;
import testing.Matrix;
import testing.Runs;

/** A trace keeps the {@link TracePromise} whatever the faults, and whatever a diagnosis marks. */
class TimelineTest {
    private static final String COUNTER = "-w g-counter --node-count 3 --time-limit 2 --rate 3";

    /** Sends its sum to each peer until that succeeds, and keeps the sum that arrived last. */
    private static Supplier<Node> lastToArrive;

    @BeforeAll
    static void compile() throws SourceProblem {
        lastToArrive = NodeSource.read(Path.of("tests/gallery/nodes/4-last-to-arrive.java"))
                .load();
    }

    @Test
    void aPartitionThatIsReplacedOrOverlappedDoesNotHeal() {
        FaultSchedule faults = FaultSchedule.EMPTY
                .partition(ofMillis(100), ofMillis(200), List.of("n0"), List.of("n1", "n2"))
                .partition(ofMillis(200), ofMillis(400), List.of("n1"), List.of("n0", "n2"))
                .partition(ofMillis(300), ofMillis(500), List.of("n2"), List.of("n0", "n1"));
        String trace = trace(lastToArrive, Runs.trial(COUNTER).with(faults), 1, _ -> List.of());
        assertContains(
                trace,
                "100 ms partition: n0 | n1 n2",
                "200 ms partition: n0 n2 | n1, in place of the one before",
                "400 ms end of \"partition: n0 n2 | n1\", but not of \"partition: n0 n1 | n2\"",
                "500 ms the partition heals");
    }

    @Test
    void aNodeDoesNotRestartWhileThePowerIsOff() {
        FaultSchedule faults =
                FaultSchedule.EMPTY.crash(ofMillis(100), ofMillis(300), "n1").powerLoss(ofMillis(200), ofMillis(400));
        String trace = trace(lastToArrive, Runs.trial(COUNTER).with(faults), 1, _ -> List.of());
        assertContains(trace, "300 ms end of \"n1 crashes\", but not of", "400 ms all nodes restart");
    }

    @Test
    void aLateCopyThatChangesANodeHasAMarkedRow() {
        FaultSchedule faults = FaultSchedule.EMPTY.duplicate(ofMillis(0), "n0", "n1", ofMillis(3000));
        Trial trial = Runs.trial("-w g-counter --node-count 2 --time-limit 2 --rate 20")
                .with(faults);
        String trace = trace(
                lastToArrive,
                trial,
                1,
                graph -> graph.idsOf(Event.Befell.class).boxed().toList());
        assertContains(trace, "duplicated, copy delayed by 3000 ms", "n1 receives a copy of share", "sent by n0 at");
    }

    @Test
    void thePromiseHoldsUnderRandomFaultsAndMarks() {
        Trial trial = Runs.trial(COUNTER
                + " --nemesis-interval 0.3 --latency 20 --faults"
                + " partition,link,crash,pause,duplication,reordering,loss");
        for (int seed = 1; seed <= (Matrix.isFullRun() ? 200 : 8); seed++) {
            var random = new Random(seed);
            trace(
                    lastToArrive,
                    trial,
                    seed,
                    graph -> random.ints(12, 0, graph.size()).boxed().toList());
        }
    }

    @Test
    void aCollectionThatIsFilledAtOnceNeedsNoRowForBeingEmpty() throws SourceProblem {
        Supplier<Node> nodes = NodeSource.read(Path.of("challenges/variants/3d-hub-forgetful.java"))
                .loadProbed();
        Trial trial = Runs.trial("-w broadcast --node-count 2 --time-limit 1 --rate 3");
        String trace = trace(
                nodes,
                trial,
                1,
                graph -> graph.idsOf(Event.Changed.class).boxed().toList());
        assertContains(trace, "] gains");
        assertFalse(trace.contains("becomes []"), trace);
    }

    @Test
    void aShortenedChangeKeepsItsDifference() {
        String start = "{\"term\":28,\"pairs\":[],\"sessions\":{},\"members\":[\"n0\",\"n1\"],\"index\":";
        assertEquals(
                "snapshot: {\"term\":28,… \"index\":10} → {\"term\":28,… \"index\":15}",
                Shortening.of("snapshot: " + start + "10} → " + start + "15}", 62, ""));
    }

    @Test
    void aShortenedListKeepsTheValueThatTheVerdictNames() {
        String log = IntStream.range(0, 60)
                .mapToObj(offset -> "[" + offset + " " + (701 + offset) + "]")
                .collect(Collectors.joining(" "));
        assertEquals(
                "[0 701] [1 702]… [40 741] [41 742] [42 743]…",
                Shortening.of(log, 46, "n1 returned 742 twice at 5.5 ms"));
    }

    @Test
    void onlyTheBeginningOfAHugeMessageIsSearched() {
        String batch = "replicate " + "{key: 1, value: 5} ".repeat(10_000) + "{key: 2, value: 742}";

        assertEquals("replicate {key: 1, value: 5}…", Shortening.of(batch, 30, "742 was lost"));
    }

    @Test
    void aShortenedCasKeepsTheValueAtIssueAndShowsEqualSidesOnce() {
        String claim = "{id: 29fbb6fefca10afe, commits: {}, sends: {key: 3, msg: 702} {key: 4, msg: 701}}";

        String shortened = Shortening.of("cas slot: " + claim + " → " + claim, 30, "message 701 was never polled");

        assertContains(shortened, "msg: 701", "→ the same");
        assertFalse(shortened.contains("702"), shortened);
    }

    @Test
    void anIndexInTheVerdictIsNoValueToKeep() {
        String error = "error 13: Cannot cast ArrayList to Entry, through the reference chain List12[0]->ArrayList";

        assertEquals(Shortening.of(error, 46, ""), Shortening.of(error, 46, "n0 could not read `value[0]`"));
    }

    /** Checks the promise for a whole run, and returns its trace with single spaces. */
    private static String trace(
            Supplier<Node> nodes, Trial trial, long seed, Function<EventGraph, List<Integer>> marks) {
        var trace = new Trace();
        Outcome outcome = Runs.simulate(nodes, trial, seed, trace);
        var graph = EventGraph.of(outcome.history(), trace);
        List<Explanation.Line> rows = Timeline.around(List.of(), marks.apply(graph), graph);
        var explanation = new Explanation(
                "node", "any", seed, null, null, rows, "", null, "", List.of(), List.of(), List.of(), null, "");
        TracePromise.assertKeptBy(new Found(explanation, outcome, trace, null, Optional.empty()));
        return String.join(" ", ExplanationText.inColumns(rows)).replaceAll(" +", " ");
    }
}
