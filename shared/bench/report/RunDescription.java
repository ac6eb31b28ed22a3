package bench.report;

import bench.run.Stress;
import bench.run.Trial;
import bench.workload.Options;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import sim.fault.Fault;
import text.Durations;
import text.Plural;

/** Puts the settings of a run into words. */
public final class RunDescription {
    private RunDescription() {}

    /** Returns, for example, "5 nodes, 10 operations/s for 20 s, with partitions". */
    public static String of(Trial trial) {
        Options run = trial.options();
        var parts = new ArrayList<String>();
        parts.add(Plural.count(run.nodeCount(), "node"));
        parts.add(load(run));
        if (run.partition()) {
            parts.add("with partitions");
        }
        if (run.faults().contains(Fault.CONTENTION)) {
            parts.add("with late messages");
        }
        List<String> faults = run.faults().stream()
                .filter(fault -> fault != Fault.CONTENTION)
                .map(Fault::word)
                .sorted()
                .toList();
        if (!faults.isEmpty()) {
            parts.add("with faults (" + String.join(", ", faults) + ")");
        }
        trial.stress()
                .ifPresent(stress ->
                        parts.add(style(stress) + ", with a latency of " + plain(run.latencyMillis()) + " ms"));
        return String.join(", ", parts);
    }

    static String load(Options run) {
        return plain(run.rate()) + " " + Plural.noun(run.rate(), "operation") + "/s for "
                + Durations.plain(run.timeLimit());
    }

    private static String style(Stress stress) {
        return switch (stress.style()) {
            case PACED, RECOVERY -> "at a pace of " + stress.pace().toMillis() + " ms";
            case CHASE -> "hitting each new leader or busy node";
            case CONGESTED_CHASE -> "hitting each new leader or busy node while messages are late";
            case OLD_MESSAGES -> "delivering old messages again";
            case RETURNING_LEADER -> "bringing a replaced leader back, with its old messages";
            case LONG_OUTAGES -> "cutting off a node for minutes as it confirms a request";
            case DIVERGENCE -> "hitting each new leader while messages are late, on many keys";
            case AMBUSH, STALLS -> "hitting nodes in the middle of a request";
            case FAILOVER -> "hitting one minority after another";
        };
    }

    static String plain(double number) {
        return BigDecimal.valueOf(number).stripTrailingZeros().toPlainString();
    }
}
