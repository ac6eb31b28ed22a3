package broker.check;

import broker.check.Scenario.Family;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;

/** Chooses the scenarios of a run, one round after another. */
interface Schedule {
    /** Returns at least one scenario. The first round has the number 0. */
    List<Scenario> round(int number);

    /** Starts with the leader, because a change of leader is when acknowledged records are most at risk. */
    static Schedule killsAndPauses(RandomGenerator random) {
        return number -> {
            if (number == 0) {
                return List.of(Scenario.KILL_LEADER, Scenario.PAUSE_LEADER);
            }
            var round = new ArrayList<>(membersOf(Family.PROCESS).toList());
            Collections.shuffle(round, random);
            return round;
        };
    }

    /**
     * Takes each family's scenarios in turn, and lets the seed choose where to start. A run has time for only a few
     * scenarios, so random choices would leave some out even over many seeds.
     */
    static Schedule rotating(Set<BrokerFault> faults, long seed) {
        var families = Stream.of(Family.values())
                .map(family -> membersOf(family)
                        .filter(scenario -> scenario.isAllowedBy(faults))
                        .toList())
                .filter(scenarios -> !scenarios.isEmpty())
                .toList();
        return number -> families.stream()
                .map(scenarios -> scenarios.get(Math.floorMod(seed - 1 + number, scenarios.size())))
                .toList();
    }

    private static Stream<Scenario> membersOf(Family family) {
        return Stream.of(Scenario.values()).filter(scenario -> scenario.family() == family);
    }
}
