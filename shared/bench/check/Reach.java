package bench.check;

import bench.workload.Options;
import java.util.Locale;
import java.util.Optional;

/** How many runs a check has made beside its main ones, and the extremes among them. */
public record Reach(int runs, long minOperations, long maxOperations, int maxClients, double maxSeconds) {
    static final Reach NONE = new Reach(0, Long.MAX_VALUE, 0, 0, 0);

    static Reach of(Run run) {
        Options options = run.trial().options();
        long operations = run.outcome().stats().invocations();
        return new Reach(
                1,
                operations,
                operations,
                options.concurrency(),
                options.timeLimit().toMillis() / 1e3);
    }

    Reach and(Reach other) {
        return new Reach(
                runs + other.runs,
                Math.min(minOperations, other.minOperations),
                Math.max(maxOperations, other.maxOperations),
                Math.max(maxClients, other.maxClients),
                Math.max(maxSeconds, other.maxSeconds));
    }

    /** Returns the line that a pass prints, unless there were no such runs. */
    public Optional<String> line() {
        if (runs == 0) {
            return Optional.empty();
        }
        String sizes = runs == 1
                ? String.format(Locale.ROOT, "1 other run of %,d operations, with", maxOperations)
                : String.format(
                        Locale.ROOT,
                        "%d other runs of %,d to %,d operations, with up to",
                        runs,
                        minOperations,
                        maxOperations);
        return Optional.of(String.format(
                Locale.ROOT, "also tried: %s %d clients and %.0f s of load", sizes, maxClients, Math.ceil(maxSeconds)));
    }
}
