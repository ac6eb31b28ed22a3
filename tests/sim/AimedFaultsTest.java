package sim;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import node.Disk;
import node.Node;
import node.Notice;
import node.SimulatorHints;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import sim.fault.Act;
import sim.fault.Aim;
import sim.fault.Cut;
import sim.fault.Effect;
import sim.fault.Fault;
import sim.fault.FaultSchedule;
import sim.fault.RandomFaults;

class AimedFaultsTest {
    private record Heartbeat() implements Notice {}

    private record Vote() implements Notice {}

    /** All nodes send heartbeats. Only n2 sends more of them, sends votes, syncs and marks moments. */
    private static final class Member extends Node {
        private final Disk disk = new Disk(this);
        private final SimulatorHints hints = new SimulatorHints(this);

        Member() {
            on(Heartbeat.class, _ -> {});
            on(Vote.class, _ -> {});
            every(ofMillis(20), this::sendHeartbeats);
            every(ofSeconds(1), this::doSomethingRare);
        }

        private void sendHeartbeats() {
            int copies = id().equals("n2") ? 3 : 1;
            for (int i = 0; i < copies; i++) {
                peers().forEach(peer -> send(peer, new Heartbeat()));
            }
        }

        private void doSomethingRare() {
            if (id().equals("n2")) {
                send("n2", new Vote());
                hints.mark("became leader");
                disk.sync();
            }
        }
    }

    private static List<FaultSchedule.Entry> faultsOfRun(RandomFaults faults) {
        try (var simulator = new Simulator(1)) {
            Cluster<Member> cluster = simulator.cluster(3, Member::new);
            cluster.inject(faults, ofSeconds(10));
            cluster.runFor(ofSeconds(10));
            return cluster.faults().entries();
        }
    }

    @Test
    void anAmbushHitsTheNodeThatAClientHasJustReached() {
        try (var simulator = new Simulator(1)) {
            Cluster<Member> cluster = simulator.cluster(3, Member::new);
            cluster.inject(RandomFaults.of(Fault.PARTITION).aimedAt(Aim.AMBUSH), ofSeconds(60));
            cluster.runFor(ofSeconds(5));
            List<Act> before = cluster.engine().faults().active();

            cluster.client("n2").sendNotice(new Vote());
            cluster.runFor(ofMillis(50));

            List<Effect> begun = cluster.engine().faults().active().stream()
                    .filter(fault -> !before.contains(fault))
                    .map(Act::effect)
                    .toList();
            assertEquals(List.of(Cut.off("n2", cluster.nodeIds())), begun);
        }
    }

    @Test
    void eachNodeOfThreeIsAMinorityInTurn() {
        RandomFaults pauses = RandomFaults.of(Fault.PAUSE).withInterval(ofSeconds(2));

        List<FaultSchedule.Interval> turns = faultsOfRun(pauses.aimedAt(Aim.MINORITIES)).stream()
                .map(FaultSchedule.Interval.class::cast)
                .toList();

        assertEquals(
                List.of(5L, 7L, 9L),
                turns.stream().map(turn -> turn.start().toSeconds()).toList());
        assertEquals(
                Set.of(new Effect.Pause("n0"), new Effect.Pause("n1"), new Effect.Pause("n2")),
                turns.stream().map(FaultSchedule.Interval::effect).collect(Collectors.toSet()));
    }

    @Test
    void tenTurnsCutOffEveryPairOfFiveNodes() {
        try (var simulator = new Simulator(1)) {
            Cluster<Register> cluster = simulator.cluster(5, Register::new);
            RandomFaults partitions = RandomFaults.of(Fault.PARTITION).withInterval(ofSeconds(1));
            cluster.inject(partitions.aimedAt(Aim.MINORITIES), ofSeconds(15));
            cluster.runFor(ofSeconds(15));

            List<Act> cuts = cluster.engine().faults().log().acts();
            assertEquals(10, cuts.size());
            assertEquals(10, cuts.stream().map(Act::effect).distinct().count());
        }
    }

    @ParameterizedTest
    @EnumSource(
            mode = EnumSource.Mode.EXCLUDE,
            names = {"AMBUSH", "MINORITIES", "OLD_MESSAGES", "CONFIRMATION", "STALL", "RETURNING_LEADER"})
    void hitsOnlyTheNodeOfTheMoment(Aim moment) {
        RandomFaults partitions = RandomFaults.of(Fault.PARTITION).withInterval(ofSeconds(2));
        List<FaultSchedule.Entry> random = faultsOfRun(partitions);

        Set<Effect> aimed = faultsOfRun(partitions.aimedAt(moment)).stream()
                .filter(fault -> !random.contains(fault))
                .map(fault -> ((FaultSchedule.Interval) fault).effect())
                .collect(Collectors.toSet());

        assertEquals(Set.of(Cut.off("n2", List.of("n0", "n1", "n2"))), aimed);
    }
}
