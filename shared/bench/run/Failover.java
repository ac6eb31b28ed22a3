package bench.run;

import bench.checker.Anomaly;
import bench.checker.Evidence;
import bench.checker.Symptom;
import bench.checker.election.CalmPeriod;
import bench.history.History;
import bench.history.Op;
import bench.history.Operation;
import bench.workload.CalmPeriods;
import bench.workload.Duty;
import bench.workload.Options;
import bench.workload.Workload;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;
import node.RpcError;
import sim.fault.Effect;
import sim.fault.FaultSchedule;
import text.Durations;

/**
 * Checks what consensus is for: while a minority of the nodes is cut off, paused or down, each node of the connected
 * majority serves every type of operation. A workload with several groups divides that into {@linkplain Duty duties}.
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

    /** An operation, and its error unless it succeeded. */
    private record Result(
            String node, Op<?> invocation, Duration end, Optional<RpcError> error, boolean isExpectedRefusal) {
        Duration start() {
            return Duration.ofNanos(invocation.timeNanos());
        }

        boolean serves(Duty duty) {
            return error.isEmpty() || isExpectedRefusal && duty.allowsRefusal();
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

    void succeeded(Liveness.Attempt attempt) {
        add(attempt, Optional.empty(), false);
    }

    void failed(Liveness.Attempt attempt, RpcError error, boolean isExpectedRefusal) {
        add(attempt, Optional.of(error), isExpectedRefusal);
    }

    private void add(Liveness.Attempt attempt, Optional<RpcError> error, boolean isExpectedRefusal) {
        long lengthNanos = nanoTime.getAsLong() - attempt.startNanos();
        Duration end = Duration.ofNanos(attempt.invocation().timeNanos() + lengthNanos);
        results.add(new Result(attempt.node(), attempt.invocation(), end, error, isExpectedRefusal));
    }

    /** Describes the first outage, if there is one. */
    <A> Optional<Anomaly> anomaly(Workload<A> workload, Options options, History<A> history, FaultSchedule faults) {
        List<String> nodes = options.nodeIds();
        return CalmPeriods.ofGroups(workload.groups(options), faults, DEADLINE).stream()
                .filter(period -> period.majority().size() < nodes.size())
                .flatMap(period -> byDuty(period, workload, options, history.operations()).entrySet().stream()
                        .flatMap(due -> outage(period, due.getKey(), due.getValue()).stream()))
                .findFirst()
                .map(outage -> anomaly(outage, nodes, faults));
    }

    private <A> Map<Duty, List<Result>> byDuty(
            CalmPeriod period, Workload<A> workload, Options options, List<Operation<A>> all) {
        Map<Integer, Operation<A>> byIndex =
                all.stream().collect(Collectors.toMap(each -> each.invocation().index(), each -> each));
        var byDuty = new LinkedHashMap<Duty, List<Result>>();
        for (Result result : dueIn(period)) {
            Operation<A> operation = byIndex.get(result.invocation().index());
            for (Duty duty : workload.duties(operation, result.node(), period.majority(), all, options)) {
                byDuty.computeIfAbsent(duty, _ -> new ArrayList<>()).add(result);
            }
        }
        return byDuty;
    }

    private List<Result> dueIn(CalmPeriod period) {
        return results.stream()
                .filter(result -> period.majority().contains(result.node()))
                .filter(result -> result.start().compareTo(period.start().plus(SETTLING_TIME)) >= 0)
                .filter(result -> result.end().compareTo(period.start().plus(DEADLINE)) <= 0)
                .toList();
    }

    private static Optional<Outage> outage(CalmPeriod period, Duty duty, List<Result> due) {
        String nodes = String.join(", ", period.majority());
        String majority = (duty.subject().isPresent() ? "a connected set (" : "a connected majority (") + nodes + ")";
        String scope = duty.subject().map(subject -> " on " + subject).orElse("");
        if (allFailed(due, duty)) {
            return Optional.of(new Outage(period, due, majority + " served nothing" + scope));
        }
        return due.stream()
                .filter(result -> result.serves(duty))
                .findFirst()
                .flatMap(firstServed -> leftOut(due, duty, firstServed.end()))
                .map(failures -> {
                    Result first = failures.getFirst();
                    String what = first.node() + " was in " + majority + ", but served no "
                            + first.invocation().f() + scope;
                    return new Outage(period, failures, what);
                });
    }

    /** Returns the operations of one type at one node, if they all failed although the majority was back at work. */
    private static Optional<List<Result>> leftOut(List<Result> due, Duty duty, Duration backAtWork) {
        return due.stream()
                .filter(result -> result.start().compareTo(backAtWork) > 0)
                .collect(Collectors.groupingBy(
                        result -> List.of(result.node(), result.invocation().f()),
                        LinkedHashMap::new,
                        Collectors.toList()))
                .values()
                .stream()
                .filter(operations -> allFailed(operations, duty))
                .findFirst();
    }

    private static boolean allFailed(List<Result> operations, Duty duty) {
        return operations.size() >= MIN_FAILURES && operations.stream().noneMatch(result -> result.serves(duty));
    }

    private static Anomaly anomaly(Outage outage, List<String> nodes, FaultSchedule faults) {
        CalmPeriod period = outage.period();
        Result last = outage.failures().getLast();
        RpcError error = last.error().orElseThrow();
        String absences = nodes.stream()
                .filter(node -> !period.majority().contains(node))
                .collect(Collectors.groupingBy(
                        node -> condition(node, period.start(), faults), TreeMap::new, Collectors.toList()))
                .entrySet()
                .stream()
                .map(out -> String.join(", ", out.getValue())
                        + (out.getValue().size() == 1 ? " was " : " were ")
                        + out.getKey())
                .collect(Collectors.joining(" and "));
        String text = String.format(
                Locale.ROOT,
                "%s while %s from %s on. It had enough nodes and %d s to recover, but the %s that %s got at %s"
                        + " still ended with %s",
                outage.what(),
                absences,
                Durations.seconds(period.start().toNanos()),
                DEADLINE.toSeconds(),
                last.invocation().f(),
                last.node(),
                last.invocation().when(),
                Op.error(error));
        Evidence evidence = Evidence.of(last.invocation());
        return new Anomaly(NO_FAILOVER, outage.failures().size(), text, Anomaly.Severity.FAILS, evidence)
                .with(new Symptom.NoFailover(error.code()));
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
