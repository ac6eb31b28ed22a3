package bench.run;

import bench.checker.Anomaly;
import bench.checker.Evidence;
import bench.checker.election.CalmPeriod;
import bench.checker.election.ElectionChecker;
import bench.history.Op;
import bench.workload.CalmPeriods;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.LongSupplier;
import node.RpcError;
import sim.fault.Effect;
import sim.fault.FaultSchedule;

/**
 * Checks what consensus is for: while a minority of the nodes is cut off, paused or down, each node of the connected
 * majority serves every type of operation.
 */
public final class Failover {
    /** The name of the anomaly. */
    public static final String NO_FAILOVER = "no failover";

    /** How long the majority may take to notice, and to elect a leader. */
    public static final Duration DEADLINE = ElectionChecker.DEADLINE;

    /** A correct node may fail a request now and then. */
    private static final int MIN_FAILURES = 3;

    private record Key(String node, String operation) {}

    /** An operation, and its error unless it was served. */
    private record Result(Op<?> invocation, Duration length, Optional<RpcError> error) {
        boolean isAfterDeadlineOf(CalmPeriod period) {
            Duration start = Duration.ofNanos(invocation.timeNanos());
            return start.compareTo(period.start().plus(DEADLINE)) >= 0
                    && start.plus(length).compareTo(period.end()) < 0;
        }
    }

    /** The operations that began after the deadline of a period, of which none was served. */
    private record Outage(Key key, CalmPeriod period, List<Result> failures) {
        Result first() {
            return failures.getFirst();
        }
    }

    private final Map<Key, List<Result>> results = new LinkedHashMap<>();
    private final LongSupplier nanoTime;

    Failover(LongSupplier nanoTime) {
        this.nanoTime = nanoTime;
    }

    /** Records a success, or a refusal that the workload expects, such as a failed compare-and-set. */
    void served(Liveness.Attempt attempt) {
        add(attempt, Optional.empty());
    }

    void failed(Liveness.Attempt attempt, RpcError error) {
        add(attempt, Optional.of(error));
    }

    private void add(Liveness.Attempt attempt, Optional<RpcError> error) {
        var key = new Key(attempt.node(), attempt.invocation().f());
        Duration length = Duration.ofNanos(nanoTime.getAsLong() - attempt.startNanos());
        results.computeIfAbsent(key, _ -> new ArrayList<>()).add(new Result(attempt.invocation(), length, error));
    }

    /** Describes the first outage. The count includes the failed operations of all others. */
    Optional<Anomaly> anomaly(List<String> nodes, FaultSchedule faults) {
        List<Outage> outages = CalmPeriods.of(nodes, faults, DEADLINE).stream()
                .filter(period -> period.majority().size() < nodes.size())
                .flatMap(period -> results.keySet().stream().flatMap(key -> outage(key, period).stream()))
                .toList();
        long count =
                outages.stream().mapToLong(outage -> outage.failures().size()).sum();
        return outages.stream()
                .min(Comparator.comparingInt(
                        outage -> outage.first().invocation().index()))
                .map(outage -> new Anomaly(
                        NO_FAILOVER,
                        count,
                        describe(outage, nodes, faults),
                        Anomaly.Severity.FAILS,
                        Evidence.of(outage.first().invocation())
                                .ofValue(new Symptom.NoFailover(
                                        outage.first().error().map(RpcError::code)))));
    }

    private Optional<Outage> outage(Key key, CalmPeriod period) {
        List<Result> due = due(key, period);
        return due.size() < MIN_FAILURES || isAnyServed(due)
                ? Optional.empty()
                : Optional.of(new Outage(key, period, due));
    }

    /** Returns the operations that should have been served. */
    private List<Result> due(Key key, CalmPeriod period) {
        if (!period.majority().contains(key.node())) {
            return List.of();
        }
        return results.get(key).stream()
                .filter(result -> result.isAfterDeadlineOf(period))
                .toList();
    }

    private static boolean isAnyServed(List<Result> operations) {
        return operations.stream().anyMatch(result -> result.error().isEmpty());
    }

    private String describe(Outage outage, List<String> nodes, FaultSchedule faults) {
        CalmPeriod period = outage.period();
        boolean hasServedOthers = results.keySet().stream().anyMatch(key -> isAnyServed(due(key, period)));
        String majority = "a connected majority (" + String.join(", ", period.majority()) + ")";
        String what = hasServedOthers
                ? outage.key().node() + " was in " + majority + ", but served no "
                        + outage.key().operation()
                : majority + " served nothing";
        List<String> absences = nodes.stream()
                .filter(node -> !period.majority().contains(node))
                .map(node -> node + " was " + condition(node, period.start(), faults))
                .toList();
        return String.format(
                Locale.ROOT,
                "%s while %s, not even %d s after that began at %.3f s. The %s that %s got at %s ended with %s",
                what,
                String.join(" and ", absences),
                DEADLINE.toSeconds(),
                period.start().toNanos() / 1e9,
                outage.key().operation(),
                outage.key().node(),
                outage.first().invocation().when(),
                Op.error(outage.first().error().orElseThrow()));
    }

    private static String condition(String node, Duration time, FaultSchedule faults) {
        for (FaultSchedule.Entry entry : faults.entries()) {
            if (entry instanceof FaultSchedule.Interval fault
                    && fault.start().compareTo(time) <= 0
                    && fault.end().compareTo(time) > 0) {
                if (fault.effect().crashes(node)) {
                    return "down";
                }
                if (fault.effect().equals(new Effect.Pause(node))) {
                    return "paused";
                }
            }
        }
        return "cut off";
    }
}
