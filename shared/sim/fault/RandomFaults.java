package sim.fault;

import java.time.Duration;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;

/**
 * The parameters from which a run draws its faults: {@code RandomFaults.of(Fault.LOSS, Fault.CRASH)}.
 *
 * @param kinds the faults that occur. Each lasts for a random fraction of the run, and comes back after a while.
 * @param rates of the kinds that affect single messages
 * @param paced those of the kinds that last for {@code interval} on average instead, with gaps of the same length
 * @param hasJepsenPartitions whether there are also partitions exactly as Maelstrom's {@code --nemesis partition} makes
 *     them, at the pace of {@code interval}
 * @param aims the moments at which further faults of these kinds are aimed
 * @param omitted faults that are drawn but do not occur. All others stay the same, which shrinking relies on.
 */
public record RandomFaults(
        Set<Fault> kinds,
        FaultRates rates,
        Set<Fault> paced,
        boolean hasJepsenPartitions,
        Duration interval,
        Set<Aim> aims,
        Set<Act> omitted) {
    private static final Duration DEFAULT_INTERVAL = Duration.ofSeconds(10);

    public RandomFaults {
        if (!interval.isPositive()) {
            throw new IllegalArgumentException("the interval between faults must be positive, but it is " + interval);
        }
        Set<Fault> ordered = EnumSet.noneOf(Fault.class);
        ordered.addAll(kinds);
        kinds = Collections.unmodifiableSet(ordered);
    }

    public static RandomFaults of(Fault... kinds) {
        return new RandomFaults(
                Set.copyOf(List.of(kinds)), FaultRates.DEFAULT, Set.of(), false, DEFAULT_INTERVAL, Set.of(), Set.of());
    }

    public RandomFaults withRates(FaultRates newRates) {
        return new RandomFaults(kinds, newRates, paced, hasJepsenPartitions, interval, aims, omitted);
    }

    /** Returns these faults with a mean duration, and a mean gap, of {@code mean} or a fifth of the run if that is less. */
    public RandomFaults withInterval(Duration mean) {
        return new RandomFaults(kinds, rates, kinds, hasJepsenPartitions, mean, aims, omitted);
    }

    /** Returns these faults, plus partitions, pauses and crashes that hit a node just after the given moments. */
    public RandomFaults aimedAt(Aim... moments) {
        return new RandomFaults(
                kinds, rates, paced, hasJepsenPartitions, interval, Set.copyOf(List.of(moments)), omitted);
    }
}
