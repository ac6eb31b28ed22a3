package bench.workload;

import java.util.List;
import java.util.function.Predicate;
import java.util.random.RandomGenerator;
import sim.fault.Chance;

/** Picks from another generator's actions, so that a run has its own share of reads. */
record SkewedMix<A>(Generator<A> source, Predicate<A> isRead, double readShare, RandomGenerator random)
        implements Generator<A> {
    private static final List<Double> READ_SHARES = List.of(0.0, 0.2, 0.4, 0.7);

    SkewedMix(Generator<A> source, Predicate<A> isRead, RandomGenerator random) {
        this(source, isRead, Chance.oneOf(READ_SHARES, random), random);
    }

    @Override
    public A next(int process, long nowNanos) {
        boolean wantsRead = random.nextDouble() < readShare;
        A action = source.next(process, nowNanos);
        while (isRead.test(action) != wantsRead) {
            action = source.next(process, nowNanos);
        }
        return action;
    }
}
