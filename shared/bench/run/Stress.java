package bench.run;

import java.time.Duration;
import java.util.EnumSet;
import java.util.Set;
import java.util.random.RandomGenerator;
import sim.fault.Act;
import sim.fault.Aim;
import sim.fault.Chance;
import sim.fault.Fault;
import sim.fault.FaultRates;
import sim.fault.RandomFaults;
import sim.runtime.Randomness;

/**
 * The settings of a stress run that have no option. Such a run is judged only on safety and on its recovery, because
 * its faults may leave a correct node no chance to make progress.
 *
 * @param seed chooses the rates of faults, what they aim at, and the constants that nodes offer to vary. It stays the
 *     same when the shrinker tries other seeds for the run.
 * @param pace the mean length of a fault, and of the gap before the next one of its kind
 * @param faultsEnd when the faults stop, if the time limit is later
 * @param requiresRecovery whether a node that does not serve clients again after that is a failure, not a warning
 */
public record Stress(long seed, Duration pace, Duration faultsEnd, boolean requiresRecovery) {
    private static final double MIN_RATE = 0.002;
    private static final double MAX_RATE = 0.2;

    RandomFaults faults(Set<Fault> kinds, Set<Act> omitted) {
        RandomGenerator random = new Randomness(seed).stream("stress faults");
        var rates = new FaultRates(drawRate(random), drawRate(random), drawRate(random), drawRate(random));
        Set<Aim> aims = EnumSet.noneOf(Aim.class);
        for (Aim aim : Aim.values()) {
            if (random.nextBoolean()) {
                aims.add(aim);
            }
        }
        return new RandomFaults(kinds, rates, kinds, false, pace, aims, omitted);
    }

    private static double drawRate(RandomGenerator random) {
        return Chance.logUniform(MIN_RATE, MAX_RATE, random);
    }
}
