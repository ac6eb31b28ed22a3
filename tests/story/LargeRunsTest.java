package story;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import bench.explain.ExplanationText;
import bench.gallery.Exhibit;
import bench.run.Failure;
import bench.run.Simulation;
import bench.run.Verdict;
import bench.shrink.Shrinker;
import bench.source.NodeSource;
import bench.source.SourceProblem;
import bench.story.Storyteller;
import bench.trace.Event;
import bench.trace.Trace;
import bench.workload.Workloads;
import java.nio.file.Path;
import java.util.Collections;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Where a run is too large to look into its nodes, nobody knows what they kept: that no change was seen is no cause. These runs
 * are small, and told of as if they were not.
 */
class LargeRunsTest {
    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
        counter-in-a-byte    | g-counter --node-count 1 --rate 50
        counter-status       | g-counter --node-count 1 --rate 5
        ids-start-again      | unique-ids --node-count 1 --rate 5
        register-first-write | lin-kv --node-count 1 --concurrency 4n --rate 20
        """)
    void silenceIsNoCause(String node, String run) throws SourceProblem {
        assertNoCause(node, run, Trace.withoutStates());
    }

    /** What was seen at first is no reason to believe that nothing changed afterwards. */
    @Test
    void norIsItOnceLookingHasEnded() throws SourceProblem {
        var trace = new Trace(300);
        assertNoCause("counter-in-a-byte", "g-counter --node-count 1 --rate 50", trace);
        var kinds = trace.events().stream().map(Event::getClass).toList();
        assertEquals(1, Collections.frequency(kinds, Event.Unseen.class));
        assertTrue(kinds.contains(Event.Changed.class));
        assertTrue(kinds.lastIndexOf(Event.Changed.class) < kinds.indexOf(Event.Unseen.class));
    }

    private static void assertNoCause(String node, String run, Trace trace) throws SourceProblem {
        var trial = Exhibit.trials("-w " + run + " --time-limit 5").getFirst();
        var nodes = NodeSource.read(Path.of("tests", "story", "nodes", node + ".java"))
                .loadProbed();
        var workload = Workloads.named(trial.options().workload());
        var outcome = Simulation.run(nodes, workload, trial, 1, trace);
        assertEquals(Verdict.FAIL, outcome.verdict());
        var failure = new Failure(trial, outcome);
        var type = outcome.gravest().type();
        var shrinker = new Shrinker((smaller, seed, its) -> outcome, type, failure);
        var story = Storyteller.tell(node, type, 1, failure, trace, Optional.empty(), shrinker, "");
        assertNull(story.cause(), () -> String.join("\n", ExplanationText.of(story)));
        assertTrue(story.why().contains("too large to trace the nodes' state"), story.why());
    }
}
