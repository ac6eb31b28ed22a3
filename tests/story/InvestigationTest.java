package story;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import bench.explain.ExplanationText;
import bench.run.Arguments;
import bench.run.Failure;
import bench.run.Limits;
import bench.run.Simulation;
import bench.run.Trial;
import bench.source.NodeSource;
import bench.source.SourceProblem;
import bench.story.Investigation;
import bench.workload.Workloads;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import node.Node;
import org.junit.jupiter.api.Test;

/** An investigation that is stopped tells of the smallest run that it has found by then. */
class InvestigationTest {
    private static final String NODE = "tests/gallery/nodes/3c-no-retry.java";
    private static final String REPLAY = "the command";

    private static Investigation investigation() throws SourceProblem {
        var source = NodeSource.read(Path.of(NODE));
        return new Investigation(source, source.load());
    }

    private static Failure failure() throws SourceProblem {
        var options = "-w broadcast --node-count 5 --rate 10 --time-limit 20 --nemesis partition";
        var trial = new Trial(Arguments.parse(options, List.of()), Limits.NONE);
        var nodes = NodeSource.read(Path.of(NODE)).load();
        return new Failure(trial, Simulation.run(nodes, Workloads.named("broadcast"), trial, 1));
    }

    @Test
    void stoppedAtOnceItHasNothingToTell() throws SourceProblem {
        var investigation = investigation();
        investigation.stop();
        assertEquals(Optional.empty(), investigation.investigate("3c", failure(), REPLAY, () -> {}));
    }

    @Test
    void whereNoHistoryWasKeptTheStoryIsTheSame() throws SourceProblem {
        var failure = failure();
        var forgotten = new Failure(failure.trial(), failure.outcome().withoutHistory());
        assertEquals(words(failure), words(forgotten));
    }

    private static List<String> words(Failure failure) throws SourceProblem {
        var found = investigation().investigate("3c", failure, REPLAY, () -> {});
        return ExplanationText.of(found.orElseThrow().story());
    }

    @Test
    void stoppedLaterItTellsTheSmallestSoFar() throws SourceProblem {
        var whole =
                investigation().investigate("3c", failure(), REPLAY, () -> {}).orElseThrow();
        var investigation = investigation();
        var runs = new int[1];
        var late = whole.story().shrunk().runs() - 5;
        var found = investigation.investigate("3c", failure(), REPLAY, () -> {
            if (++runs[0] == late) investigation.stop();
        });
        var story = found.orElseThrow().story();
        assertEquals("lost", story.anomaly());
        assertEquals(REPLAY, story.replay());
        int enough = story.shrunk().runs();
        assertTrue(enough < whole.story().shrunk().runs(), enough + " runs");
    }

    @Test
    void stoppedInTheMiddleOfARunItAbandonsThat() throws SourceProblem {
        var whole =
                investigation().investigate("3c", failure(), REPLAY, () -> {}).orElseThrow();
        int late = whole.story().shrunk().runs() - 5;
        var source = NodeSource.read(Path.of(NODE));
        var nodes = source.load();
        var runs = new int[1];
        var asked = new int[1];
        var investigation = new Investigation[1];
        investigation[0] = new Investigation(source, () -> {
            if (runs[0] < late) return nodes.get();
            investigation[0].stop();
            return new Node() {
                {
                    whenInitialised(() -> asked[0]++);
                }
            };
        });
        var found = investigation[0].investigate("3c", failure(), REPLAY, () -> runs[0]++);
        assertEquals(0, asked[0], "the run went on");
        assertTrue(found.orElseThrow().story().shrunk().inPart());
    }

    /** Clocks jump, and the node fails without that too; but nobody has tried. */
    @Test
    void stoppedBeforeFaultsWereLeftOutItBlamesNone() throws SourceProblem {
        var source = NodeSource.read(Path.of("tests/story/nodes/broadcast-as-text.java"));
        var nodes = source.load();
        var options = "-w broadcast --node-count 2 --rate 5 --time-limit 20 --faults clock";
        var trial = new Trial(Arguments.parse(options, List.of()), Limits.NONE);
        var failure = new Failure(trial, Simulation.run(nodes, Workloads.named("broadcast"), trial, 1));
        Optional<Investigation.Found> found = Optional.empty();
        for (int enough = 1; found.isEmpty(); enough++) { // until there is a smaller run
            var investigation = new Investigation(source, nodes);
            int last = enough;
            var runs = new int[1];
            found = investigation.investigate("as text", failure, REPLAY, () -> {
                if (++runs[0] == last) investigation.stop();
            });
        }
        var story = found.orElseThrow().story();
        assertTrue(story.shrunk().inPart());
        assertFalse(story.shrunk().faults().isEmpty());
        assertNull(story.cause(), () -> String.join("\n", ExplanationText.of(story)));
    }
}
