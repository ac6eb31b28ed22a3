package bench.explain.story;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import bench.gallery.Exhibit;
import bench.history.Op;
import bench.run.Trial;
import bench.source.NodeSource;
import bench.source.SourceProblem;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import sim.event.Event;
import sim.event.Trace;
import testing.Runs;

/** The checker's sentences and the timeline use the same name for the same client. */
class ClientNamesTest {
    /** After a timeout, a broadcast client is replaced by one with a new id. A transaction client keeps its id. */
    @ParameterizedTest(name = "{0}")
    @CsvSource({"3b-one-hop, 3b", "6b-in-place, 6b"})
    void namesAgreeAfterAProcessIsRetired(String node, String stage) throws SourceProblem {
        NodeSource source = NodeSource.read(Path.of("tests", "gallery", "nodes", node + ".java"));
        Trial trial = Exhibit.trials(stage + " --faults crash --rate 50 --node-count 2 --concurrency 8")
                .getFirst();
        Trace trace = Trace.withoutStates();
        List<? extends Op<?>> ops =
                Runs.simulate(source.load(), trial, 1, trace).history().ops();

        assertTrue(ops.stream().anyMatch(op -> op.process() >= trial.options().concurrency()), "none was retired");
        for (Event event : trace.events()) {
            if (event instanceof Event.Invoked invoked) {
                assertEquals("client " + invoked.client(), ops.get(invoked.op()).client());
            }
            if (event instanceof Event.Completed completed) {
                assertEquals(
                        "client " + completed.client(), ops.get(completed.op()).client());
            }
        }
    }
}
