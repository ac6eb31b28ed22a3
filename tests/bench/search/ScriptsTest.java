package bench.search;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import bench.checker.counter.CounterAction.Add;
import bench.gallery.Exhibit;
import bench.run.Schedule;
import bench.run.Script;
import bench.source.NodeSource;
import bench.source.SourceProblem;
import bench.workload.Workloads;
import java.nio.file.Path;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Which operations are searched. */
final class ScriptsTest {
    /** Or a counter that has lost both would be right. */
    @Test
    void haveNoTwoAddsThatCancelOut() throws SourceProblem {
        var trial = Exhibit.trials("-w pn-counter --node-count 2").getFirst().with(Schedule.parse("2x2/none"));
        var nodes = NodeSource.read(Path.of("challenges", "4.java")).load();
        var seeds = new Scripts(new Search.Subject(nodes, trial, Set.of(), 1), () -> false).choose(trial);
        assertFalse(seeds.isEmpty());
        for (long seed : seeds) {
            var script = Script.draw(Workloads.named("pn-counter"), trial.options(), seed, 2);
            var adds = script.cues().stream()
                    .filter(cue -> cue.action() instanceof Add)
                    .mapToLong(cue -> ((Add) cue.action()).value())
                    .toArray();
            if (adds.length == 2) assertNotEquals(0, adds[0] + adds[1], script::toString);
        }
    }
}
