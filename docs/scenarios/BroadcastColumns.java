package scenarios;

import bench.source.SourceProblem;
import java.util.List;
import java.util.Map;
import score.Experiments;

/** Measures what the official run of 3e hides: the cost under a load that fills the leaves' batches. */
final class BroadcastColumns {
    private static final List<String> LADDER = List.of("variants/3e-fast-hub", "variants/3e-slow-hub", "3e");
    private static final int SEEDS = 3;

    private BroadcastColumns() {}

    static Experiments underLoad() throws SourceProblem {
        var run = new VariedRun("3e", "--rate 1000 --time-limit 8", SEEDS);
        Experiments.Measured busy = run.serverMessages("at ten times the rate", LADDER);
        return new Experiments(Experiments.VERSION, Map.of("busy", busy), Map.of(), Map.of());
    }
}
