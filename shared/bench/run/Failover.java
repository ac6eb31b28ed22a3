package bench.run;

import bench.checker.Anomaly;
import bench.checker.Evidence;
import bench.checker.election.CalmPeriod;
import bench.history.Op;
import bench.workload.CalmPeriods;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;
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

    /** How long the majority may take to elect a leader, and to bring its members up to date. */
    public static final Duration DEADLINE = Duration.ofSeconds(40);

    /** Earlier operations prove nothing. A node may serve them under an old lease, or fail them during an election. */
    private static final Duration SETTLING_TIME = Duration.ofSeconds(15);

    /** A correct node may fail a request now and then. */
    private static final int MIN_FAILURES = 3;

    /** An operation, and its error unless it was served. */
    private record Result(String node, Op<?> invocation, Duration end, Optional<RpcError> error) {
        Duration start() {
            return Duration.ofNanos(invocation.timeNanos());
        }

        boolean isServed() {
            return error.isEmpty();
        }
    }

    /** Operations that prove an outage, and a clause that says what was not served. */
    private record Outage(CalmPeriod period, List<Result> failures, String what) {}

    /** In the order in which the operations ended. */
    private final List<Result> results = new ArrayList<>();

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
        long lengthNanos = nanoTime.getAsLong() - attempt.startNanos();
        Duration end = Duration.ofNanos(attempt.invocation().timeNanos() + lengthNanos);
        results.add(new Result(attempt.node(), attempt.invocation(), end, error));
    }

    /** Describes the first outage, if there is one. */
    Optional<Anomaly> anomaly(List<String> nodes, FaultSchedule faults) {
        return CalmPeriods.of(nodes, faults, DEADLINE).stream()
                .filter(period -> period.majority().size() < nodes.size())
                .flatMap(period -> outage(period).stream())
                .findFirst()
                .map(outage -> anomaly(outage, nodes, faults));
    }

    private Optional<Outage> outage(CalmPeriod period) {
        List<Result> due = results.stream()
                .filter(result -> period.majority().contains(result.node()))
                .filter(result -> result.start().compareTo(period.start().plus(SETTLING_TIME)) >= 0)
                .filter(result -> result.end().compareTo(period.start().plus(DEADLINE)) <= 0)
                .toList();
        String majority = "a connected majority (" + String.join(", ", period.majority()) + ")";
        if (allFailed(due)) {
            return Optional.of(new Outage(period, due, majority + " served nothing"));
        }
        return due.stream()
                .filter(Result::isServed)
                .findFirst()
                .flatMap(firstServed -> leftOut(due, firstServed.end()))
                .map(failures -> {
                    Result first = failures.getFirst();
                    String what = first.node() + " was in " + majority + ", but served no "
                            + first.invocation().f();
                    return new Outage(period, failures, what);
                });
    }

    /** Returns the operations of one type at one node, if they all failed although the majority was back at work. */
    private static Optional<List<Result>> leftOut(List<Result> due, Duration backAtWork) {
        return due.stream()
                .filter(result -> result.start().compareTo(backAtWork) > 0)
                .collect(Collectors.groupingBy(
                        result -> List.of(result.node(), result.invocation().f()),
                        LinkedHashMap::new,
                        Collectors.toList()))
                .values()
                .stream()
                .filter(Failover::allFailed)
                .findFirst();
    }

    private static boolean allFailed(List<Result> operations) {
        return operations.size() >= MIN_FAILURES && operations.stream().noneMatch(Result::isServed);
    }

    private static Anomaly anomaly(Outage outage, List<String> nodes, FaultSchedule faults) {
        CalmPeriod period = outage.period();
        Result last = outage.failures().getLast();
        RpcError error = last.error().orElseThrow();
        String absences = nodes.stream()
                .filter(node -> !period.majority().contains(node))
                .map(node -> node + " was " + condition(node, period.start(), faults))
                .collect(Collectors.joining(" and "));
        String text = String.format(
                Locale.ROOT,
                "%s while %s from %.3f s on. It had %d s to recover, but the %s that %s got at %s still ended with %s",
                outage.what(),
                absences,
                period.start().toNanos() / 1e9,
                DEADLINE.toSeconds(),
                last.invocation().f(),
                last.node(),
                last.invocation().when(),
                Op.error(error));
        Evidence evidence = Evidence.of(last.invocation()).ofValue(new Symptom.NoFailover(error.code()));
        return new Anomaly(NO_FAILOVER, outage.failures().size(), text, Anomaly.Severity.FAILS, evidence);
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
