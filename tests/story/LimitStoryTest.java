package story;

import static org.junit.jupiter.api.Assertions.assertEquals;

import bench.explain.Explanation;
import bench.explain.ExplanationText;
import bench.gallery.Exhibit;
import bench.run.Failure;
import bench.run.Limits;
import bench.run.Simulation;
import bench.run.Trial;
import bench.source.NodeSource;
import bench.source.SourceProblem;
import bench.story.Investigation;
import bench.workload.Workloads;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Each node is right, and too dear or too slow for one reason, which its story names. */
class LimitStoryTest {
    private static final String RUN = "-w broadcast --node-count 25 --rate 100 --latency 100 --time-limit 2";

    @Tag("long")
    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
        # node                                    | messages | median | cause
        tests/story/nodes/broadcast-again-too-soon | 30      | 400    | said again too soon
        tests/story/nodes/broadcast-peer-by-peer   | 30      | 400    | one peer after the other
        tests/story/nodes/broadcast-polls-all      | 30      | 400    | asked for nothing
        tests/story/nodes/broadcast-shows-later    | 30      | 400    | told and not shown
        tests/gallery/nodes/3d-grid                | 30      | 400    | more than one way
        tests/gallery/nodes/3d-long-batches        | 30      | 400    | waits at a node
        tests/gallery/nodes/3e-everyone            | 20      | 1000   | answers that say nothing
        challenges/variants/3d-line                | 30      | 400    | many hops
        challenges/variants/3d-tree4               | 20      | 1000   | one by one
        """)
    void namesTheCause(String node, double messages, double medianMillis, String cause) throws SourceProblem {
        var story = story(node, messages, medianMillis);
        assertEquals(cause, story.cause(), () -> String.join("\n", ExplanationText.of(story)));
    }

    @Test
    void isTold() throws SourceProblem {
        var expected = """
            tests/story/nodes/3d-tells-back  ✗ too many messages, seed 1 (42.2 per operation, the limit is 30)
                20.9  deliver     (3d-tells-back.java:46)
                20.9  deliver_ok
              Why: 10.4 of the 20.9 "deliver" an operation told a node what it had already, and it had itself
                   told the sender (3d-tells-back.java:46). Without them and their answers it would be 20.9.
              Who told a node something has it: pass it on to the others only.
              Replay:\s\
            """;
        assertEquals(
                expected, String.join("\n", ExplanationText.of(story("tests/story/nodes/3d-tells-back", 30, 400))));
    }

    private static Explanation story(String node, double messages, double medianMillis) throws SourceProblem {
        var source = NodeSource.read(Path.of(node + ".java"));
        var options = Exhibit.trials(RUN).getFirst().options();
        var trial = new Trial(options, new Limits(messages, medianMillis, null));
        var nodes = source.load();
        var failure = new Failure(trial, Simulation.run(nodes, Workloads.named(options.workload()), trial, 1));
        var found = new Investigation(source, nodes).investigate(node, failure, "", () -> {});
        return found.orElseThrow().story();
    }
}
