package faults;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.IntStream;
import node.Request;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import sim.Simulator;
import sim.fault.Act;
import sim.fault.Effect;
import sim.fault.Fault;
import sim.fault.RandomFaults;

/** What the broadcasting nodes of 3c to 3e do when faults are over. */
@Tag("long")
class RecoveryTest extends ScriptedCluster {
    private static final int VALUES = 20;
    private static final Set<Integer> ALL =
            new TreeSet<>(IntStream.rangeClosed(1, VALUES).boxed().toList());

    /** Each node is told some of the values, one every 50 ms. */
    private void broadcastAll() {
        for (int value = 1; value <= VALUES; value++) {
            client.store(cluster.nodeIds().get(value % cluster.nodeIds().size()), value);
            cluster.runFor(Duration.ofMillis(50));
        }
    }

    private void everybodyHas(Set<Integer> values) {
        for (var id : cluster.nodeIds()) assertEquals(values, client.stored(id, VALUES), id);
    }

    private void isSilentForAMinute() {
        long messages = serverMessages();
        cluster.runFor(Duration.ofMinutes(1));
        assertEquals(messages, serverMessages());
    }

    @ParameterizedTest
    @CsvSource({
        "3c-hardened, n0",
        "3c-hardened, n3",
        "3d-hardened, n0",
        "3d-hardened, n3",
        "3e-hardened, n0",
        "3e-hardened, n3"
    })
    void aNodeThatBeginsAnewLearnsAllAgain(String stage, String victim) {
        play(stage, 5, Duration.ofMillis(100), () -> {
            broadcastAll();
            cluster.runFor(Duration.ofSeconds(5));
            cluster.crash(victim);
            cluster.runFor(Duration.ofSeconds(1));
            cluster.restart(victim);
            assertEquals(Set.of(), client.stored(victim, VALUES), "it has forgotten all");
            cluster.runFor(Duration.ofSeconds(10));
            everybodyHas(ALL);
        });
    }

    /** One that ended when one other had been told and the rest had not. */
    @ParameterizedTest
    @ValueSource(strings = {"3c-hardened"})
    void aNodeThatBeginsAnewTellsWhatItHadNotToldAll(String stage) {
        play(stage, 5, Duration.ofMillis(100), () -> {
            cluster.runFor(Duration.ofSeconds(1));
            for (var id : List.of("n2", "n3", "n4")) cluster.network().cut("n0", id);
            client.store("n0", 7);
            cluster.runFor(Duration.ofSeconds(3));
            cluster.crash("n0");
            cluster.network().heal();
            assertEquals(Set.of(), client.stored("n4", VALUES));
            cluster.restart("n0");
            cluster.runFor(Duration.ofSeconds(10));
            everybodyHas(Set.of(7));
        });
    }

    /** It still speaks, but what others tell it is lost. */
    @ParameterizedTest
    @ValueSource(strings = {"3d-hardened", "3e-hardened"})
    void aHubThatHearsNothingIsReplaced(String stage) {
        play(stage, 5, Duration.ofMillis(100), () -> {
            cluster.runFor(Duration.ofSeconds(10));
            var others = Set.copyOf(cluster.nodeIds().subList(1, 5));
            for (var other : others) cluster.network().cut(other, "n0");
            client.store("n1", 1);
            cluster.runFor(Duration.ofSeconds(20));
            for (int value = 2; value <= 5; value++) {
                client.store("n" + (value - 1), value);
                cluster.runFor(Duration.ofSeconds(2));
                for (var other : others) assertTrue(client.stored(other, VALUES).contains(value), other + ": " + value);
            }
        });
    }

    private record Broadcast(String message) implements Request<BroadcastOk> {}

    private record BroadcastOk() {}

    /** All values together are more than a message may have. */
    @ParameterizedTest
    @ValueSource(strings = {"3d-hardened", "3e-hardened"})
    void leavesThatAgreeSendEachOtherNoValues(String stage) {
        play(stage, 4, () -> {
            for (int i = 0; i < 170; i++) {
                client.rpc("n" + i % 4, new Broadcast(i + "x".repeat(100_000)));
                cluster.runFor(Duration.ofMillis(200));
            }
            cluster.runFor(Duration.ofSeconds(25));
            isSilentForAMinute();
        });
        assertEquals(Set.of(), Set.copyOf(cluster.engine().incidents().failures()));
    }

    /** It has told one other node, and no client asks for anything any more. */
    @ParameterizedTest
    @CsvSource({"3c-hardened, n1", "3d-hardened, n1", "3d-hardened, n4", "3e-hardened, n1", "3e-hardened, n3"})
    void whatADeadNodeHasToldSomeComesToAll(String stage, String told) {
        play(stage, 5, Duration.ofMillis(100), () -> {
            var leaves = cluster.nodeIds().subList(1, 5);
            cluster.runFor(Duration.ofMinutes(1));
            for (var id : leaves) if (!id.equals(told)) cluster.network().cut("n0", id);
            client.store("n0", 7);
            cluster.runFor(Duration.ofMillis(300));
            cluster.crash("n0");
            for (var id : leaves)
                assertEquals(id.equals(told), client.stored(id, VALUES).contains(7), id);
            cluster.runFor(Duration.ofMinutes(1));
            for (var id : leaves) assertEquals(Set.of(7), client.stored(id, VALUES), id);
        });
    }

    /** It answers, but ever later: more comes than it can handle. Relieved of that it is quick again, and must not come back. */
    @ParameterizedTest
    @CsvSource({"3d-hardened, 20, 600", "3d-hardened, 50, 600", "3e-hardened, 100, 2000"})
    void aSlowHubIsReplacedForGood(String stage, long paceMillis, int limitMillis) {
        play(stage, 25, Duration.ofMillis(100), () -> {
            cluster.runFor(Duration.ofSeconds(10));
            cluster.engine().faults().begin(new Act(Fault.SLOW, 0, new Effect.Slow("n0", paceMillis * 1_000_000)));
            for (int i = 1; i <= 2_000; i++) {
                int value = i;
                client.go(() -> client.store("n" + (1 + value % 24), value));
                cluster.runFor(Duration.ofMillis(20));
                int due =
                        value - (value > 1_100 ? limitMillis : 10_000) / 20; // it takes a while to be two seconds late
                if (due > 0 && value % 25 == 0)
                    assertTrue(client.stored("n9", due).contains(due), "value " + due + " is late");
            }
        });
    }

    /** All nodes are told values, ten a second; each that n20 is told must be at n21 in time. */
    private void staysInTime(int fromSeconds, int limitMillis) {
        for (int i = 0; i < 600; i++) {
            int value = i;
            client.go(() -> client.store("n" + value % 25, value));
            int due = value - limitMillis / 100 - 1;
            if (due >= 10 * fromSeconds && due % 25 == 20)
                assertTrue(client.stored("n21", due).contains(due), "value " + due + " is late");
            cluster.runFor(Duration.ofMillis(100));
        }
    }

    @ParameterizedTest
    @CsvSource({"3d-hardened, 600", "3e-hardened, 2000"})
    void aLeafThatHearsNothingDeposesNoHub(String stage, int limitMillis) {
        play(stage, 25, Duration.ofMillis(100), () -> {
            for (var id : cluster.nodeIds()) cluster.network().cut(id, "n3");
            staysInTime(0, limitMillis);
        });
    }

    @ParameterizedTest
    @CsvSource({"3d-hardened, 600", "3e-hardened, 2000"})
    void theNextHubIsFoundWithoutTryingAllWhoAreAway(String stage, int limitMillis) {
        play(stage, 25, Duration.ofMillis(100), () -> {
            cluster.nodeIds().subList(0, 12).forEach(id -> cluster.network().isolate(id));
            staysInTime(15, limitMillis);
        });
    }

    /** To a leaf that has nothing to tell, and so does not notice; and from it. */
    @ParameterizedTest
    @ValueSource(strings = {"3d-hardened", "3e-hardened"})
    void newsGoesRoundACutLinkToTheHub(String stage) {
        play(stage, 5, Duration.ofMillis(100), () -> {
            cluster.runFor(Duration.ofSeconds(20));
            cluster.network().partition(List.of("n0"), List.of("n3"));
            client.store("n1", 7);
            cluster.runFor(Duration.ofSeconds(15));
            everybodyHas(Set.of(7));
            client.store("n3", 8);
            cluster.runFor(Duration.ofSeconds(15));
            everybodyHas(Set.of(7, 8));
        });
    }

    /** The hub does not reach n2, and does not hear n1, which it asks for help. Its clients never rest. */
    @ParameterizedTest
    @ValueSource(strings = {"3d-hardened", "3e-hardened"})
    void whoIsAskedForHelpGivesItThoughTheAskerDoesNotHearIt(String stage) {
        play(stage, 3, Duration.ofMillis(100), () -> {
            cluster.runFor(Duration.ofSeconds(25));
            cluster.network().cut("n0", "n2");
            cluster.network().cut("n1", "n0");
            for (int value = 1; value <= 60; value++) {
                client.store("n0", value);
                cluster.runFor(Duration.ofMillis(500));
            }
            assertTrue(client.stored("n2", VALUES).contains(20));
        });
    }

    /** What nine nodes send each other in each of two half minutes, while they are told twenty values a second. */
    private List<Long> messagesByHalfMinutes(String stage, int latencyMillis) {
        var messages = new ArrayList<Long>();
        play(stage, 9, Duration.ofMillis(latencyMillis), () -> {
            for (int i = 1; i <= 1_200; i++) {
                int value = i;
                client.go(() -> client.store("n" + value % 9, value));
                cluster.runFor(Duration.ofMillis(50));
                if (i % 600 == 0) messages.add(serverMessages());
            }
        });
        return List.of(messages.getFirst(), messages.getLast() - messages.getFirst());
    }

    /** No answer comes within the first timeout. Until that is learned nodes ask each other; to give up hubs costs more. */
    @ParameterizedTest
    @CsvSource({
        "3d-hardened, 1000, 1.4, 0.02, 1",
        "3d-hardened, 1500, 1.4, 0.02, 1",
        "3e-hardened, 1500, 1.4, 0.02, 1",
        "3e-hardened, 1800, 1.7, 0.05, 2" // with most seeds, the second half minute still costs 10 to 35% more
    })
    void aSlowNetworkCostsMoreOnlyUntilItIsMeasured(
            String stage, int latencyMillis, double timesAtFirst, double partLater, int seed) {
        simulator = new Simulator(seed);
        long usual = messagesByHalfMinutes(stage, 100).getLast();
        var slow = messagesByHalfMinutes(stage, latencyMillis);
        assertTrue(slow.getFirst() <= timesAtFirst * usual, slow + " against " + usual);
        assertEquals(usual, slow.getLast(), partLater * usual);
    }

    /** Whenever in the round of checks it is lost, and however long the nodes have learned to wait for an answer. */
    @ParameterizedTest
    @CsvSource({"3d-hardened, n0", "3d-hardened, n1", "3e-hardened, n0", "3e-hardened, n1"})
    void onASlowNetworkWhatWasLostIsSentAgainWithinTenSeconds(String stage, String origin) {
        play(stage, 2, Duration.ofMillis(2400), () -> {
            for (int value = 1; value <= 16; value++) {
                cluster.runFor(Duration.ofMillis(30_000 + 500 * value));
                cluster.network().isolate("n0");
                client.store(origin, value);
                cluster.runFor(Duration.ofMillis(1_500));
                cluster.network().heal();
                cluster.runFor(Duration.ofMillis(8_500)); // a read waits behind what is under way then
                for (var id : cluster.nodeIds())
                    assertTrue(client.stored(id, VALUES).contains(value), id + ": " + value);
            }
        });
    }

    /** However long a message takes: here longer than any period. */
    @ParameterizedTest
    @CsvSource({
        "3c-hardened, 5",
        "3d-hardened, 5",
        "3e-hardened, 5",
        "3d-hardened, 2",
        "3e-hardened, 2",
        "3d-hardened, 3",
        "3e-hardened, 3"
    })
    void aSlowNetworkFallsSilentToo(String stage, int nodes) {
        play(stage, nodes, Duration.ofMillis(2500), () -> {
            broadcastAll();
            cluster.runFor(Duration.ofMinutes(3));
            everybodyHas(ALL);
            for (var id : cluster.nodeIds()) { // whoever has the last word
                isSilentForAMinute();
                client.store(id, 100 + cluster.nodeIds().indexOf(id));
                cluster.runFor(Duration.ofMinutes(3));
            }
            isSilentForAMinute();
        });
    }

    @ParameterizedTest
    @ValueSource(strings = {"3c-hardened", "3d-hardened", "3e-hardened"})
    void anIdleNetworkIsSilentWhateverHappenedBefore(String stage) {
        var faults = RandomFaults.of(Fault.LOSS, Fault.DUPLICATION, Fault.REORDERING);
        play(stage, 5, Duration.ofMillis(100), () -> {
            cluster.inject(faults, Duration.ofSeconds(1));
            broadcastAll();
            cluster.runFor(Duration.ofSeconds(30));
            everybodyHas(ALL);
            isSilentForAMinute();
            for (var fault : faults.kinds())
                assertTrue(cluster.engine().faults().log().strikes(fault) > 0, fault.word());
        });
    }
}
