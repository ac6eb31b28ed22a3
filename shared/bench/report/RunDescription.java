package bench.report;

import bench.run.Stress;
import bench.run.Trial;
import bench.workload.Options;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import sim.fault.Fault;

/** Puts the settings of a run into words. */
public final class RunDescription {
    private RunDescription() {}

    /** Returns, for example, "5 nodes, 10 operations/s for 20 s, with partitions". */
    public static String of(Trial trial) {
        Options run = trial.options();
        var parts = new ArrayList<String>();
        parts.add(run.nodeCount() == 1 ? "1 node" : run.nodeCount() + " nodes");
        parts.add(
                plain(run.rate()) + " operations/s for " + plain(run.timeLimit().toMillis() / 1e3) + " s");
        if (run.partition()) {
            parts.add("with partitions");
        }
        if (!run.faults().isEmpty()) {
            List<String> faults =
                    run.faults().stream().map(Fault::word).sorted().toList();
            parts.add("with faults (" + String.join(", ", faults) + ")");
        }
        trial.stress()
                .ifPresent(stress ->
                        parts.add(style(stress) + ", with a latency of " + plain(run.latencyMillis()) + " ms"));
        return String.join(", ", parts);
    }

    private static String style(Stress stress) {
        return switch (stress.style()) {
            case PACED, RECOVERY -> "at a pace of " + stress.pace().toMillis() + " ms";
            case CHASE -> "as a chase";
            case CONGESTED_CHASE -> "as a congested chase";
            case DIVERGENCE -> "as a congested chase on many keys";
            case AMBUSH -> "as an ambush";
            case FAILOVER -> "hitting one minority after another";
        };
    }

    private static String plain(double number) {
        return BigDecimal.valueOf(number).stripTrailingZeros().toPlainString();
    }
}
