package bench.run;

import bench.checker.Anomaly;
import bench.checker.Evidence;
import bench.checker.Symptom;
import bench.history.History;
import bench.history.Op;
import bench.workload.Administrator;
import bench.workload.Options;
import bench.workload.Workload;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;
import node.RpcError;
import sim.engine.Engine;
import sim.engine.UnansweredRequests;
import sim.fault.FaultSchedule;

/**
 * Finds nodes that leave clients waiting although no fault is active, separately for each type of operation.
 *
 * <p>Availability cannot show this. A blocked client waits five seconds, so a deadlocked node fails only a few
 * operations while the other nodes complete thousands.
 *
 * <p>Load and latency can explain a late reply, but not one that never comes. So a simulation follows a request beyond
 * its timeout. If it is still unanswered once the nodes have stopped finishing requests, it counts at any load.
 */
public final class Liveness {
    /** The name of the anomaly. */
    public static final String UNRESPONSIVE = "unresponsive";

    /** How long nodes may take to recover from a fault, for example to elect a leader or to retry. */
    private static final Duration RECOVERY = Duration.ofSeconds(5);

    /** How long clients must have waited in total. Those of lin-kv give up after a second, most others after five. */
    private static final Duration MIN_WAIT = Duration.ofSeconds(5);

    /** Up to this latency, the network cannot explain a timeout. */
    private static final double LOW_LATENCY_MILLIS = 5;

    /** From this latency on, a few round trips take as long as a client waits. */
    private static final double HIGH_LATENCY_MILLIS = 500;

    /** Between the two, a node must have stopped for good, with at least this many timeouts. */
    private static final int MIN_TIMEOUTS_WITH_LATENCY = 3;

    /**
     * An operation that has just ended.
     *
     * @param startNanos when it began, on the engine's clock
     */
    record Attempt(String client, String node, Op<?> invocation, long startNanos) {}

    /** A request that timed out, although no fault lost or stopped anything. */
    private record Overdue(Attempt attempt, UnansweredRequests.Id request, long timeoutNanos) {}

    private record Key(String node, String operation) {}

    /** The operations of one type at one node. */
    private static final class Tally {
        /** The invocations that timed out with no fault to blame. */
        private final List<Op<?>> timeouts = new ArrayList<>();

        private long total;
        private long waitedNanos;
        private int lastReplyIndex = -1; // of the latest invocation that got a reply

        private Op<?> firstTimeout() {
            return timeouts.stream().min(Comparator.comparingInt(Op::index)).orElseThrow();
        }

        /** Whether the node replied to no operation that began after the first one that timed out. */
        private boolean hasStopped() {
            return lastReplyIndex < firstTimeout().index();
        }
    }

    private final Engine engine;
    private final double latencyMillis;
    private final Duration minWait;
    private final Map<Key, Tally> tallies = new LinkedHashMap<>();
    private final List<Overdue> overdue = new ArrayList<>();
    private final Refusals refusals;
    private final Failover failover;
    private Optional<Anomaly> abandoned = Optional.empty();
    private boolean keptNodesUntilFinalPhase;

    /** @param timeoutFactor how many times as long as usual the clients wait */
    Liveness(Engine engine, double latencyMillis, int timeoutFactor) {
        this.engine = engine;
        this.latencyMillis = latencyMillis;
        this.minWait = MIN_WAIT.multipliedBy(timeoutFactor);
        this.refusals = new Refusals(engine.faults().log());
        this.failover = new Failover(engine.loop()::nanoTime);
    }

    void succeeded(Attempt attempt) {
        recordTiming(attempt, false);
        failover.succeeded(attempt);
        engine.clients().takeRequestTypes(attempt.client()).forEach(type -> refusals.served(attempt.node(), type));
    }

    /** An operation may consist of several requests. Its error is that of the last one. */
    void failed(Attempt attempt, RpcError error, boolean isExpectedRefusal) {
        String node = attempt.node();
        if (isExcused(node)) {
            engine.clients().takeRequestTypes(attempt.client());
            return;
        }
        boolean timedOut = error.code() == RpcError.TIMEOUT && engine.clients().isWaitingFor(attempt.client(), node);
        recordTiming(attempt, timedOut);
        failover.failed(attempt, error, isExpectedRefusal);
        List<String> types = engine.clients().takeRequestTypes(attempt.client());
        for (int i = 0; i < types.size(); i++) {
            if (i < types.size() - 1 || isExpectedRefusal) {
                refusals.served(node, types.get(i));
            } else if (!timedOut) {
                refusals.refused(node, types.get(i), attempt.invocation(), attempt.startNanos(), Op.error(error));
            }
        }
    }

    private boolean isExcused(String node) {
        return engine.isRetired(node)
                || Stream.of(Administrator.LEAVING, Administrator.EXCUSED)
                        .anyMatch(label -> !engine.labels().get(node, label).isEmpty());
    }

    private void recordTiming(Attempt attempt, boolean timedOut) {
        Op<?> invocation = attempt.invocation();
        Tally tally = tallies.computeIfAbsent(new Key(attempt.node(), invocation.f()), _ -> new Tally());
        tally.total++;
        if (!timedOut) {
            tally.lastReplyIndex = Math.max(tally.lastReplyIndex, invocation.index());
            return;
        }
        long calmSinceNanos = attempt.startNanos() - RECOVERY.toNanos();
        if (!engine.faults().log().wasDisturbedSince(calmSinceNanos)) {
            tally.timeouts.add(invocation);
            tally.waitedNanos += engine.loop().nanoTime() - attempt.startNanos();
        }
        if (latencyMillis < HIGH_LATENCY_MILLIS && !engine.faults().log().wasInterruptedSince(calmSinceNanos)) {
            engine.clients()
                    .awaitedRequest(attempt.client(), attempt.node())
                    .ifPresent(request -> overdue.add(
                            new Overdue(attempt, request, engine.loop().nanoTime())));
        }
    }

    /**
     * Tells slow nodes from stuck ones, while no client sends anything. It waits for the overdue requests for as long
     * as the nodes keep finishing some request. Those that remain are abandoned.
     */
    void awaitOverdueRequests(Consumer<Duration> sleep) {
        UnansweredRequests unanswered = engine.clients().unanswered();
        while (abandoned.isEmpty()) {
            // A type of operation that never gets a reply is another anomaly.
            overdue.removeIf(each -> !unanswered.contains(each.request())
                    || isExcused(each.attempt().node())
                    || !gotAnyReply(each.attempt().invocation().f()));
            if (overdue.isEmpty()) {
                return;
            }
            long sinceNanos =
                    Math.max(unanswered.lastProgressNanos(), overdue.getLast().timeoutNanos());
            if (engine.loop().nanoTime() - sinceNanos < patience().toNanos()) {
                sleep.accept(Duration.ofSeconds(1));
            } else {
                abandoned = Optional.of(asAbandoned(overdue.getFirst().attempt()));
            }
        }
    }

    /** A single request may take a round trip for each operation before it, as a poll that reads every message does. */
    private Duration patience() {
        long operations =
                tallies.values().stream().mapToLong(tally -> tally.total).sum();
        Duration roundTrips = Duration.ofMillis(Math.round(operations * 2 * latencyMillis));
        return Collections.max(List.of(WorkloadRun.QUIET_PERIOD, roundTrips));
    }

    private Anomaly asAbandoned(Attempt first) {
        Op<?> invocation = first.invocation();
        long seconds =
                Duration.ofNanos(engine.loop().nanoTime() - first.startNanos()).toSeconds();
        String text = "the " + invocation.f() + " that began at " + invocation.when() + " still had no reply from "
                + first.node() + " after " + seconds + " s, which neither a fault nor the load explains";
        return new Anomaly(UNRESPONSIVE, overdue.size(), text, Anomaly.Severity.WARNS, Evidence.of(invocation))
                .with(new Symptom.Abandoned());
    }

    /**
     * Returns the warnings about nodes that stopped replying, or that only reply with errors.
     *
     * @param reported types of operation whose failures another anomaly reports already
     */
    List<Anomaly> anomalies(Set<String> reported) {
        if (latencyMillis >= HIGH_LATENCY_MILLIS) {
            return List.of();
        }
        Optional<Anomaly> timeouts = unresponsive(reported).or(() -> abandoned);
        return Stream.concat(timeouts.stream(), refusals.anomaly(reported).stream())
                .toList();
    }

    /** Returns the failure of a majority that did not serve while the other nodes were out. */
    <A> Optional<Anomaly> missedFailover(
            Workload<A> workload, Options options, History<A> history, FaultSchedule faults) {
        // The judge cannot tell what a majority is once the nodes have changed.
        return latencyMillis >= HIGH_LATENCY_MILLIS || haveNodesChanged() && !keptNodesUntilFinalPhase
                ? Optional.empty()
                : failover.anomaly(workload, options, history, faults);
    }

    /** Returns the first node that stopped replying to some type of request for good, with no fault to blame. */
    Optional<String> silentNode() {
        return tallies.entrySet().stream()
                .filter(entry ->
                        !entry.getValue().timeouts.isEmpty() && entry.getValue().hasStopped())
                .min(Comparator.comparingInt(
                        entry -> entry.getValue().firstTimeout().index()))
                .map(entry -> entry.getKey().node());
    }

    void beginFinalPhase() {
        keptNodesUntilFinalPhase = !haveNodesChanged();
    }

    private boolean haveNodesChanged() {
        return engine.nodeIds().stream().anyMatch(node -> engine.wasAdded(node) || engine.isRetired(node));
    }

    /** Names the node that became unresponsive first. The count includes the timeouts at all others. */
    private Optional<Anomaly> unresponsive(Set<String> reported) {
        List<Map.Entry<Key, Tally>> unresponsive = tallies.entrySet().stream()
                .filter(entry -> !reported.contains(entry.getKey().operation()) && isUnresponsive(entry.getValue()))
                .sorted(Comparator.comparingInt(
                        entry -> entry.getValue().firstTimeout().index()))
                .toList();
        if (unresponsive.isEmpty()) {
            return Optional.empty();
        }
        long count = unresponsive.stream()
                .mapToLong(entry -> entry.getValue().timeouts.size())
                .sum();
        Tally first = unresponsive.getFirst().getValue();
        String text = describe(unresponsive.getFirst().getKey(), first);
        var anomaly = new Anomaly(UNRESPONSIVE, count, text, Anomaly.Severity.WARNS, Evidence.of(first.firstTimeout()));
        if (abandoned.isEmpty()) {
            return Optional.of(anomaly);
        }
        boolean isAbandoned = overdue.stream()
                .anyMatch(each -> first.timeouts.contains(each.attempt().invocation()));
        return isAbandoned ? Optional.of(anomaly.with(new Symptom.Abandoned())) : abandoned;
    }

    private boolean gotAnyReply(String operation) {
        return tallies.entrySet().stream()
                .anyMatch(
                        entry -> entry.getKey().operation().equals(operation) && entry.getValue().lastReplyIndex >= 0);
    }

    private boolean isUnresponsive(Tally tally) {
        if (tally.waitedNanos < minWait.toNanos()) {
            return false;
        }
        return latencyMillis <= LOW_LATENCY_MILLIS
                || tally.hasStopped() && tally.timeouts.size() >= MIN_TIMEOUTS_WITH_LATENCY;
    }

    private static String describe(Key key, Tally tally) {
        String since = tally.firstTimeout().when();
        int timeouts = tally.timeouts.size();
        if (tally.hasStopped() && timeouts > 1) {
            return key.node() + " completed no " + key.operation() + " that began at " + since + " or later: "
                    + timeouts + " timed out while no fault was active";
        }
        return timeouts + " of " + tally.total + " " + key.operation() + " operations at " + key.node()
                + " timed out while no fault was active; the first began at " + since;
    }
}
