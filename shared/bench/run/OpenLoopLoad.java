package bench.run;

import bench.checker.Quantiles;
import bench.run.LoadStats.Busiest;
import bench.run.LoadStats.Result;
import bench.workload.Generator;
import bench.workload.Options;
import java.util.BitSet;
import java.util.Map;
import java.util.Optional;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import node.RpcError;
import sim.engine.Engine;
import sim.engine.Traffic;

/**
 * Starts operations at random times that do not depend on the replies, and measures how the nodes keep up.
 *
 * <p>Each request takes an idle client, and opens a new one if need be. If the options allow no more, it waits for one.
 * That time counts too, or the slowest periods would have the fewest samples, which is known as coordinated omission.
 */
final class OpenLoopLoad<A> {
    /** The share of the load that fills the queues and the caches, and is not measured. */
    private static final double WARM_UP = 0.2;

    /** A rate is sustained if at most this share of the measured requests fail or add to the backlog. */
    private static final double MAX_SHORTFALL = 0.02;

    /** A run that falls this far behind is clearly overloaded, so it ends early. */
    private static final double HOPELESS_SHORTFALL = 0.2;

    /** An unanswered request holds a client, a handler or a place in a queue, so this bounds the memory. */
    private static final int MAX_BACKLOG = Arguments.MOST_THREADS;

    /** The counts of the run up to some moment. */
    private record Mark(
            long nanos,
            int arrived,
            int completed,
            int served,
            long waitedNanos,
            long allMessages,
            long serverMessages,
            long serverBytes,
            long busiestNodeMessages,
            Map<String, Long> handled) {}

    private final Engine engine;
    private final Options options;
    private final Generator<A> generator;
    private final ClientPool<A> clients;
    private final RandomGenerator random;
    private final BitSet busy = new BitSet();
    private final long warmUpEndNanos;
    private final long endNanos;
    private final int measuredRequests;

    /** By request, in the order of their arrival. A wait is 0 until the reply. */
    private final long[] dueNanos;

    private final long[] waitNanos;

    private int arrived;
    private int started;
    private int completed;
    private int served;
    private int errors;
    private long waitedNanos;

    /** The most open requests during the warm-up. A design that batches has many, even when it keeps up. */
    private int usualBacklog;

    private final Mark start;
    private Optional<Mark> warmUpEnd = Optional.empty();
    private Optional<Mark> end = Optional.empty();
    private Result result = Result.SUSTAINED;
    private Runnable whenDone = () -> {};

    OpenLoopLoad(Engine engine, Options options, Generator<A> generator, ClientPool<A> clients) {
        this.engine = engine;
        this.options = options;
        this.generator = generator;
        this.clients = clients;
        this.random = engine.randomness().stream("arrivals");
        this.start = mark();
        this.warmUpEndNanos =
                start.nanos + (long) (WARM_UP * options.timeLimit().toNanos());
        this.endNanos = start.nanos + options.timeLimit().toNanos();
        this.measuredRequests = requestsIn(endNanos - warmUpEndNanos);
        this.dueNanos = LongStream.concat(arrivals(start.nanos, warmUpEndNanos), arrivals(warmUpEndNanos, endNanos))
                .toArray();
        this.waitNanos = new long[dueNanos.length];
    }

    /** A Poisson process with exactly its expected number of arrivals, so that the offered rate is not left to chance. */
    private LongStream arrivals(long fromNanos, long toNanos) {
        return random.longs(requestsIn(toNanos - fromNanos), fromNanos, toNanos).sorted();
    }

    private int requestsIn(long nanos) {
        return (int) Math.max(1, Math.round(options.rate() * nanos / 1e9));
    }

    /** Calls {@code done} after the last reply, or as soon as it is clear that the rate is not sustained. */
    void start(Runnable done) {
        whenDone = done;
        advance();
    }

    /** Does what is due now, and sets a timer for the next arrival or the end of the phase. */
    private void advance() {
        long nowNanos = engine.loop().nanoTime();
        if (warmUpEnd.isEmpty() && nowNanos >= warmUpEndNanos) {
            warmUpEnd = Optional.of(mark());
        }
        while (arrived < dueNanos.length && dueNanos[arrived] <= nowNanos) {
            arrived++;
        }
        if (warmUpEnd.isEmpty()) {
            usualBacklog = Math.max(usualBacklog, arrived - completed);
        }
        startWaitingRequests();
        if (nowNanos >= endNanos || fallsShortBy(HOPELESS_SHORTFALL)) {
            finish();
            return;
        }
        long phaseEndNanos = warmUpEnd.isEmpty() ? warmUpEndNanos : endNanos;
        long nextNanos = arrived < dueNanos.length ? Math.min(dueNanos[arrived], phaseEndNanos) : phaseEndNanos;
        engine.loop().after(nextNanos - nowNanos, this::advance);
    }

    /** Returns how many requests have failed or added to the backlog since the warm-up. */
    private int shortfall() {
        return warmUpEnd
                .map(from -> arrived - served - (from.completed - from.served) - usualBacklog)
                .orElse(0);
    }

    /** Even in a run of few requests, one may be open at any moment. */
    private boolean fallsShortBy(double share) {
        return arrived - served - errors > MAX_BACKLOG || shortfall() > Math.max(1, share * measuredRequests);
    }

    private void finish() {
        end = Optional.of(mark());
        if (fallsShortBy(MAX_SHORTFALL)) {
            result = cause();
        }
        if (result != Result.SUSTAINED || completed == arrived) {
            whenDone.run();
        }
    }

    private Result cause() {
        if (2 * errors > arrived - served) {
            return Result.ERRORS;
        }
        boolean isLimitedByUser = options.concurrency() < MAX_BACKLOG - lanes();
        boolean hasSpareCapacity = busiest(start, mark()).utilisation() < Busiest.SATURATED;
        return isLimitedByUser && started < arrived && hasSpareCapacity ? Result.TOO_FEW_CLIENTS : Result.OVERLOADED;
    }

    private void startWaitingRequests() {
        while (started < arrived && started - completed < options.concurrency()) {
            int request = started;
            int thread = idleThread();
            started++;
            busy.set(thread);
            A action = generator.next(clients.process(thread), clients.elapsedNanos());
            clients.start(thread, action, () -> complete(request, thread));
        }
    }

    /** A thread's number decides its node, and in lin-kv whether it reads or writes. Each lane has one such kind. */
    private int lanes() {
        return Math.min(options.concurrency(), 2 * options.nodeCount());
    }

    /** Takes the first idle thread of a random lane, so that all nodes get the same load and few clients are opened. */
    private int idleThread() {
        for (int thread = random.nextInt(lanes()); thread < options.concurrency(); thread += lanes()) {
            if (!busy.get(thread)) {
                return thread;
            }
        }
        return busy.nextClearBit(0);
    }

    private void complete(int request, int thread) {
        if (result != Result.SUSTAINED) {
            return;
        }
        busy.clear(thread);
        completed++;
        waitNanos[request] = engine.loop().nanoTime() - dueNanos[request];
        Optional<RpcError> failure = clients.failure(thread);
        if (failure.isEmpty()) {
            served++;
            waitedNanos += waitNanos[request];
        } else if (failure.get().code() != RpcError.TIMEOUT) {
            errors++;
        }
        startWaitingRequests();
        if (end.isPresent() && completed == arrived) {
            whenDone.run();
        }
    }

    private Mark mark() {
        Traffic traffic = engine.network().traffic();
        return new Mark(
                engine.loop().nanoTime(),
                arrived,
                completed,
                served,
                waitedNanos,
                traffic.all(),
                traffic.servers(),
                traffic.serverBytes(),
                traffic.busiest(engine.nodeIds()),
                engine.network().handled());
    }

    private Busiest busiest(Mark from, Mark to) {
        return Busiest.between(from.handled, to.handled, to.nanos - from.nanos, options);
    }

    /** Whether the load ended while requests were open, because the nodes did not keep up. */
    boolean wasAbandoned() {
        return result != Result.SUSTAINED;
    }

    /** Returns the counts between the warm-up and the end of the load. A load that ended early has no warm-up. */
    Outcome.Stats stats() {
        Mark to = end.orElseGet(this::mark);
        Mark from = warmUpEnd.filter(_ -> to.nanos >= endNanos).orElse(start);
        int first = from == start ? 0 : dueNanos.length - measuredRequests;
        Quantiles waits = Quantiles.of(IntStream.range(first, Math.max(to.arrived, first + 1))
                .mapToDouble(request -> waitMillis(request, to))
                .toArray());
        double achievedRate = (to.served - from.served) * 1e9 / Math.max(1, to.nanos - from.nanos);
        Result ending = end.isPresent() ? result : Result.ERRORS; // Otherwise a node has ended the run.
        return new Outcome.Stats(
                to.completed - from.completed,
                to.served - from.served,
                to.allMessages - from.allMessages,
                to.serverMessages - from.serverMessages,
                to.busiestNodeMessages - from.busiestNodeMessages,
                to.waitedNanos - from.waitedNanos,
                Map.of(),
                to.serverBytes - from.serverBytes,
                0,
                Optional.of(new LoadStats.OpenLoop(ending, achievedRate, waits.p50(), waits.p99(), busiest(from, to))));
    }

    /** A request without a reply has waited at least until the end. */
    private double waitMillis(int request, Mark end) {
        return (waitNanos[request] > 0 ? waitNanos[request] : Math.max(0, end.nanos - dueNanos[request])) / 1e6;
    }
}
