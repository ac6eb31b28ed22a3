package bench.explain.lines;

import bench.checker.Anomaly;
import bench.checker.Quantiles;
import bench.run.Failure;
import bench.run.Limits;
import bench.run.Outcome;
import bench.run.Trial;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The cheap run that every mutant faces, and what counts as passing it.
 *
 * @param anomaly the type of the failure
 */
record Screening(Trial trial, long seed, String anomaly) {
    /** A small run exceeds no limit, so a mutant passes it by lowering the cost to this share. */
    private static final double IMPROVEMENT = 0.8;

    /** Waste often builds up over many operations, and delay over many hops. */
    private static final int NODES_FOR_MESSAGES = 3;

    private static final int OPERATIONS_FOR_MESSAGES = 400;
    private static final int NODES_FOR_LATENCY = 5;
    private static final int OPERATIONS_FOR_LATENCY = 100;

    static Screening of(Failure original, Failure shrunk) {
        String anomaly = original.outcome().gravest().type();
        if (!isLimit(original)) {
            return new Screening(shrunk.trial(), shrunk.seed(), anomaly);
        }
        var options = anomaly.equals(Limits.TOO_SLOW)
                ? Check.dense(original.trial().options(), NODES_FOR_LATENCY, OPERATIONS_FOR_LATENCY)
                : Check.dense(original.trial().options(), NODES_FOR_MESSAGES, OPERATIONS_FOR_MESSAGES);
        return new Screening(new Trial(options, Limits.NONE), original.seed(), anomaly);
    }

    static boolean isLimit(Failure failure) {
        return isLimit(failure.outcome().gravest().type());
    }

    private static boolean isLimit(String anomaly) {
        return anomaly.equals(Limits.TOO_MANY_MESSAGES) || anomaly.equals(Limits.TOO_SLOW);
    }

    /** Whether the unchanged node behaves in this run as the search assumes. */
    boolean reproduces(Outcome baseline) {
        return isLimit(anomaly) ? !baseline.hasNodeFailure() : baseline.failsFor(anomaly);
    }

    /** Whether a mutant passes the screening, and not by refusing operations. */
    boolean isFixed(Outcome baseline, Outcome mutant) {
        if (isLimit(anomaly)) {
            return isNoWorse(baseline, mutant) && cost(mutant) < IMPROVEMENT * cost(baseline);
        }
        return isNoWorse(baseline, mutant) && refused(mutant) <= refused(baseline);
    }

    private static long refused(Outcome outcome) {
        return outcome.stats().invocations() - outcome.stats().oks();
    }

    /** Whether the failure is gone from a run and nothing new is wrong, warnings included. */
    boolean isNoWorse(Outcome before, Outcome after) {
        boolean becameVacuous = after.opinion().vacuous() != null && before.opinion().vacuous() == null;
        Set<String> remaining = types(after);
        return !becameVacuous && !remaining.contains(anomaly) && types(before).containsAll(remaining);
    }

    private static Set<String> types(Outcome outcome) {
        return outcome.anomalies().stream().map(Anomaly::type).collect(Collectors.toSet());
    }

    private double cost(Outcome outcome) {
        if (anomaly.equals(Limits.TOO_MANY_MESSAGES)) {
            return outcome.stats().serverMessages();
        }
        Quantiles latency = outcome.opinion().findings().stableLatencyMillis();
        return latency == null ? Double.POSITIVE_INFINITY : latency.p50() + latency.max();
    }
}
