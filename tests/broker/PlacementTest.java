package broker;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import broker.api.CoreLimits;
import broker.api.PartitionId;
import broker.api.TopicSettings;
import broker.metadata.Assignment;
import broker.metadata.ClusterMetadata;
import broker.metadata.Command;
import broker.metadata.Command.Outcome;
import broker.metadata.Peer;
import broker.metadata.Placement;
import java.util.HashMap;
import java.util.IntSummaryStatistics;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiPredicate;
import org.junit.jupiter.api.Test;

/** The metadata's rules and the controller's plans, without Raft: every move settles at once. */
class PlacementTest {
    private static final PartitionId FIRST = new PartitionId("t", 0);

    private final Map<String, Long> live = new HashMap<>();
    private ClusterMetadata metadata = new ClusterMetadata(ClusterMetadata.State.EMPTY);

    @Test
    void clustersOfEverySizeGrowToAnEvenSpreadAndThenStayPut() {
        for (int partitions : List.of(1, 2, 3, 5, 7, 12, 32)) {
            for (int replicas = 1; replicas <= 3; replicas++) {
                metadata = new ClusterMetadata(ClusterMetadata.State.EMPTY);
                live.clear();
                join(0);
                create("t", partitions, replicas);
                for (int brokers = 2; brokers <= CoreLimits.MAX_BROKERS; brokers++) {
                    join(brokers - 1);
                    rebalanceUntilStable(Set.of());
                    String description = partitions + " x " + replicas + " on " + brokers + " brokers";
                    for (Assignment assignment : metadata.partitions().values()) {
                        assertEquals(
                                Math.min(replicas, brokers),
                                Set.copyOf(assignment.replicas()).size(),
                                description);
                    }
                    assertTrue(
                            spread((assignment, peer) -> assignment.replicas().contains(peer)) <= 1, description);
                    assertTrue(spread(PlacementTest::leads) <= 2, description);
                }
            }
        }
    }

    @Test
    void newTopicsSpreadTheirLeadersEvenly() {
        join(0, 1, 2);
        for (int i = 0; i < 6; i++) {
            create("t" + i, 1, 3);
        }
        assertEquals(0, spread(PlacementTest::leads));
    }

    @Test
    void reportedLoadDecidesBetweenEqualBrokers() {
        join(0, 1);
        live.put("n0", 1000L);
        create("t", 1, 1);
        assertEquals(List.of(peer(1)), metadata.assignment(FIRST).replicas());
    }

    @Test
    void aDeadBrokerKeepsItsReplicasUntilThereIsASpare() {
        join(0, 1, 2);
        live.remove("n0");
        create("t", 1, 3);
        rebalanceUntilStable(Set.of("n0"));
        assertEquals(
                List.of(peer(1), peer(2), peer(0)), metadata.assignment(FIRST).replicas());

        join(3);
        assertEquals(List.of(), placement().rebalance(Set.of()), "absent, but not yet dead");
        rebalanceUntilStable(Set.of("n0"));
        assertEquals(
                List.of(peer(1), peer(2), peer(3)), metadata.assignment(FIRST).replicas());
    }

    @Test
    void theOnlyReplicaStaysOnADeadBroker() {
        join(0);
        create("t", 1, 1);
        join(1);
        live.remove("n0");
        assertEquals(List.of(), placement().rebalance(Set.of("n0")));
    }

    @Test
    void formerReplicasKeepTheirCopiesUntilTheLatestMoveSettles() {
        join(0, 1, 2);
        create("t", 1, 1);
        metadata.apply(new Command.Move(FIRST, 0, 0, List.of(peer(1))));
        assertEquals(Outcome.UNCHANGED, metadata.apply(new Command.Move(FIRST, 0, 0, List.of(peer(0)))));
        metadata.apply(new Command.Move(FIRST, 0, 1, List.of(peer(2))));
        assertEquals(Outcome.UNCHANGED, metadata.apply(new Command.Settle(FIRST, 0, 1)));
        assertEquals(
                Set.of(peer(0), peer(1), peer(2)),
                Set.copyOf(metadata.assignment(FIRST).holders()));
        metadata.apply(new Command.Settle(FIRST, 0, 2));
        assertEquals(List.of(peer(2)), metadata.assignment(FIRST).holders());
        assertEquals(List.of(), metadata.assignment(FIRST).founders());
    }

    @Test
    void aBrokerWithANewDirectoryEntersAGroupOnlyAfterItsPredecessorHasLeft() {
        join(0, 1, 2);
        create("t", 1, 3);
        var successor = new Peer("n2", "new", peer(2).raftAddress());
        assertEquals(Outcome.CONFLICT, metadata.apply(new Command.Register(new Peer("n2", "new", "other:1"))));
        assertEquals(Outcome.CONFLICT, metadata.apply(new Command.Register(new Peer("n9", "new", "host:2"))));
        assertEquals(Outcome.TRY_AGAIN, metadata.apply(new Command.Register(successor)));
        assertEquals(Outcome.TRY_AGAIN, metadata.apply(new Command.Register(successor)));
        settle(ClusterMetadata.METADATA);
        assertEquals(Outcome.DONE, metadata.apply(new Command.Register(successor)));
        assertEquals(Outcome.RETIRED, metadata.apply(new Command.Register(peer(2))));
        assertEquals(List.of(), placement().rebalance(Set.of()));
        settle(FIRST);
        rebalanceUntilStable(Set.of());
        assertEquals(
                Set.of(peer(0), peer(1), successor),
                Set.copyOf(metadata.assignment(FIRST).holders()));
    }

    @Test
    void brokersPartitionsAndGroupsAreLimited() {
        join(0, 1, 2, 3, 4, 5, 6);
        assertEquals(Outcome.LIMIT_REACHED, metadata.apply(new Command.Register(peer(7))));
        assertEquals(Outcome.DONE, create("t", CoreLimits.MAX_PARTITIONS, 1));
        assertEquals(Outcome.LIMIT_REACHED, create("u", 1, 1));
        metadata.apply(new Command.SweepGroups(1));
        for (int i = 0; i < CoreLimits.MAX_GROUPS; i++) {
            assertEquals(Outcome.DONE, metadata.apply(new Command.CommitOffsets("g" + i, Map.of(FIRST, 5L))));
        }
        assertEquals(Outcome.LIMIT_REACHED, metadata.apply(new Command.CommitOffsets("h", Map.of(FIRST, 5L))));
        assertEquals(Outcome.DONE, metadata.apply(new Command.CommitOffsets("g0", Map.of(FIRST, 4L))));
        assertEquals(Map.of(FIRST, 5L), metadata.committedOffsets("g0"), "an offset never moves backwards");
    }

    private void join(int... numbers) {
        for (int number : numbers) {
            assertEquals(Outcome.DONE, metadata.apply(new Command.Register(peer(number))));
            live.put("n" + number, 0L);
        }
    }

    private Outcome create(String topic, int partitions, int replicas) {
        var settings = new TopicSettings(partitions, replicas, 1 << 20);
        return metadata.apply(
                new Command.CreateTopic(topic, settings, placement().placeTopic(settings)));
    }

    private void rebalanceUntilStable(Set<String> dead) {
        for (int round = 0; round < 5; round++) {
            for (Command.Move move : placement().rebalance(dead)) {
                assertEquals(Outcome.DONE, metadata.apply(move));
                settle(move.partition());
            }
        }
        assertEquals(List.of(), placement().rebalance(dead));
    }

    private void settle(PartitionId partition) {
        metadata.apply(
                new Command.Settle(partition, 0, metadata.assignment(partition).version()));
    }

    /** Returns the difference between the brokers with the most and the fewest matching partitions. */
    private int spread(BiPredicate<Assignment, Peer> matches) {
        var counts = new IntSummaryStatistics();
        for (Peer peer : metadata.brokers()) {
            counts.accept((int) metadata.partitions().values().stream()
                    .filter(assignment -> matches.test(assignment, peer))
                    .count());
        }
        return counts.getMax() - counts.getMin();
    }

    private static boolean leads(Assignment assignment, Peer peer) {
        return assignment.replicas().getFirst().equals(peer);
    }

    private Placement placement() {
        return new Placement(metadata.state(), live);
    }

    private static Peer peer(int number) {
        return new Peer("n" + number, "d" + number, "host:" + number);
    }
}
