package broker.check;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** How {@code --faults} and the seed choose scenarios. */
final class BrokerScheduleTest {
    @Test
    void theFirstRoundsOfTenSeedsPlayEveryScenarioAtLeastTwice() {
        var played = LongStream.rangeClosed(1, 10)
                .mapToObj(seed ->
                        Schedule.rotating(BrokerFault.parse("all"), seed).round(0))
                .flatMap(List::stream)
                .toList();
        for (var scenario : Scenario.values()) {
            assertTrue(Collections.frequency(played, scenario) >= 2, scenario::toString);
        }
    }

    @Test
    void aListAllowsOnlyItsOwnScenarios() {
        var schedule = Schedule.rotating(BrokerFault.parse("slow-disk,wipe"), 1);
        assertEquals(List.of(Scenario.STALL_DISK, Scenario.WIPE_FOUNDER), schedule.round(0));
        assertEquals(List.of(Scenario.STALL_DISK, Scenario.WIPE_ONE), schedule.round(1));
    }

    @ParameterizedTest
    @EnumSource
    void everyFaultCanRunAlone(BrokerFault fault) {
        assertFalse(Schedule.rotating(Set.of(fault), -7).round(0).isEmpty());
    }

    @Test
    void withoutTheOptionBrokersAreOnlyKilledAndPaused() {
        var schedule = Schedule.killsAndPauses(new Random(1));
        assertEquals(List.of(Scenario.KILL_LEADER, Scenario.PAUSE_LEADER), schedule.round(0));
        assertEquals(EnumSet.range(Scenario.KILL_LEADER, Scenario.PAUSE_ONE), Set.copyOf(schedule.round(1)));
    }
}
