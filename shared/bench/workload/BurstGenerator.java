package bench.workload;

import bench.history.Op;
import java.time.Duration;
import java.util.random.RandomGenerator;
import sim.fault.Chance;
import sim.fault.Fault;

/**
 * The clients' side of {@link Fault#CONTENTION}. Operations start in bursts, and a pause after each burst keeps their
 * average rate. The final phase is the workload's usual one.
 *
 * <p>The workload chooses the operations of such a run:
 *
 * <ul>
 *   <li>For counters and transactions, each run draws its own share of reads.
 *   <li>With {@code --max-writes-per-key} of 5,000 or more, transactions come from {@link TxnBacklogs} instead.
 *   <li>With short logs, half of the clients poll one log while the others send to it. Then they all move on, so no
 *       later commit repairs a lost one. Sometimes they return to an old log.
 *   <li>With {@code --max-writes-per-key} of 100 or more, consumers fall behind and catch up, and a full page often
 *       ends exactly where the log does. The audit polls on from where each consumer stopped.
 * </ul>
 */
final class BurstGenerator<A> implements Generator<A> {
    private static final int MAX_OPERATIONS_PER_CLIENT = 3;

    /** From all at once to a few round trips apart. */
    private static final double MIN_SPACING_NANOS = 0.1e6;

    private static final double MAX_SPACING_NANOS = 5e6;

    private final Generator<A> mainPhase;
    private final Generator<A> usual;
    private final RandomGenerator random;
    private final int maxLength;
    private int remaining;
    private long spacingNanos;
    private long savedNanos;

    BurstGenerator(Generator<A> mainPhase, Generator<A> usual, Options options, RandomGenerator random) {
        this.mainPhase = mainPhase;
        this.usual = usual;
        this.random = random;
        this.maxLength = MAX_OPERATIONS_PER_CLIENT * options.concurrency();
    }

    static boolean isAskedFor(Options options) {
        return options.faults().contains(Fault.CONTENTION);
    }

    @Override
    public A next(int process, long nowNanos) {
        if (remaining == 0) {
            remaining = random.nextInt(2, maxLength + 1);
            spacingNanos = (long) Chance.logUniform(MIN_SPACING_NANOS, MAX_SPACING_NANOS, random);
        }
        remaining--;
        return mainPhase.next(process, nowNanos);
    }

    @Override
    public long pauseNanos(long drawnNanos) {
        savedNanos += drawnNanos;
        long pauseNanos = remaining == 0 ? savedNanos : Math.min(spacingNanos, savedNanos);
        savedNanos -= pauseNanos;
        return pauseNanos;
    }

    @Override
    public boolean drawsThreads() {
        return true;
    }

    @Override
    public void observe(Op<A> op) {
        mainPhase.observe(op);
        usual.observe(op);
    }

    @Override
    public boolean hasFinalPhase() {
        return usual.hasFinalPhase();
    }

    @Override
    public A nextFinal(int process, long sinceQuietNanos) {
        return usual.nextFinal(process, sinceQuietNanos);
    }

    @Override
    public Duration finalPause(int process) {
        return usual.finalPause(process);
    }
}
