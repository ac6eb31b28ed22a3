package faults;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import bench.source.SourceProblem;
import bench.world.faults.Act;
import bench.world.faults.Cut;
import bench.world.faults.Effect;
import bench.world.faults.Fates;
import bench.world.faults.Fault;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import node.Request;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What the broadcasting nodes of 3c to 3e do when faults are over. */
class RecoveryTest {
    private static final int VALUES = 20;
    private static final Set<Integer> ALL =
            new TreeSet<>(IntStream.rangeClosed(1, VALUES).boxed().toList());

    /** Each node is told some of the values, one every 50 ms. */
    private static void broadcastAll(Cluster cluster) {
        for (int value = 1; value <= VALUES; value++) {
            cluster.tell(cluster.ids.get(value % cluster.ids.size()), value);
            cluster.client.sleep(Duration.ofMillis(50));
        }
    }

    private static void everybodyHas(Set<Integer> values, Cluster cluster) {
        for (var id : cluster.ids) assertEquals(values, cluster.told(id, VALUES), id);
    }

    private static void isSilentForAMinute(Cluster cluster) {
        var network = cluster.lab.world.network();
        long messages = network.traffic().servers();
        cluster.client.sleep(Duration.ofMinutes(1));
        assertEquals(messages, network.traffic().servers());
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
    void aNodeThatBeginsAnewLearnsAllAgain(String stage, String victim) throws SourceProblem {
        var cluster = new Cluster(stage, "--node-count 5 --latency 100", 1);
        var world = cluster.lab.world;
        var client = cluster.client;
        cluster.lab.run(() -> {
            cluster.beginAll();
            broadcastAll(cluster);
            client.sleep(Duration.ofSeconds(5));
            var crash = new Act(Fault.CRASH, 0, new Effect.Crash(victim));
            world.begin(crash);
            client.sleep(Duration.ofSeconds(1));
            world.end(crash);
            cluster.begin(victim);
            assertEquals(Set.of(), cluster.told(victim, VALUES), "it has forgotten all");
            client.sleep(Duration.ofSeconds(10));
            everybodyHas(ALL, cluster);
        });
    }

    /** One that ended when one other had been told and the rest had not. */
    @ParameterizedTest
    @ValueSource(strings = {"3c-hardened"})
    void aNodeThatBeginsAnewTellsWhatItHadNotToldAll(String stage) throws SourceProblem {
        var cluster = new Cluster(stage, "--node-count 5 --latency 100", 1);
        var world = cluster.lab.world;
        var client = cluster.client;
        cluster.lab.run(() -> {
            cluster.beginAll();
            client.sleep(Duration.ofSeconds(1));
            var unheard = Map.of("n2", Set.of("n0"), "n3", Set.of("n0"), "n4", Set.of("n0"));
            var cut = new Act(Fault.ONE_WAY, 0, new Cut(unheard));
            world.begin(cut);
            cluster.tell("n0", 7);
            client.sleep(Duration.ofSeconds(3));
            var crash = new Act(Fault.CRASH, 0, new Effect.Crash("n0"));
            world.begin(crash);
            world.end(crash);
            world.end(cut);
            assertEquals(Set.of(), cluster.told("n4", VALUES));
            cluster.begin("n0");
            client.sleep(Duration.ofSeconds(10));
            everybodyHas(Set.of(7), cluster);
        });
    }

    /** It still speaks, but what others tell it is lost. */
    @ParameterizedTest
    @ValueSource(strings = {"3d-hardened", "3e-hardened"})
    void aHubThatHearsNothingIsReplaced(String stage) throws SourceProblem {
        var cluster = new Cluster(stage, "--node-count 5 --latency 100", 1);
        var client = cluster.client;
        cluster.lab.run(() -> {
            cluster.beginAll();
            client.sleep(Duration.ofSeconds(10));
            var others = Set.copyOf(cluster.ids.subList(1, 5));
            cluster.lab.world.begin(new Act(Fault.ONE_WAY, 0, new Cut(Map.of("n0", others))));
            cluster.tell("n1", 1);
            client.sleep(Duration.ofSeconds(20));
            for (int value = 2; value <= 5; value++) {
                cluster.tell("n" + (value - 1), value);
                client.sleep(Duration.ofSeconds(2));
                for (var other : others) assertTrue(cluster.told(other, VALUES).contains(value), other + ": " + value);
            }
        });
    }

    private record Broadcast(String message) implements Request<BroadcastOk> {}

    private record BroadcastOk() {}

    /** All values together are more than a message may have. */
    @ParameterizedTest
    @ValueSource(strings = {"3d-hardened", "3e-hardened"})
    void leavesThatAgreeSendEachOtherNoValues(String stage) throws SourceProblem {
        var cluster = new Cluster(stage, "--node-count 4", 1);
        cluster.lab.run(() -> {
            cluster.beginAll();
            for (int i = 0; i < 170; i++) {
                cluster.client.rpc("n" + i % 4, new Broadcast(i + "x".repeat(100_000)));
                cluster.client.sleep(Duration.ofMillis(200));
            }
            cluster.client.sleep(Duration.ofSeconds(25));
            isSilentForAMinute(cluster);
        });
        assertEquals(Set.of(), Set.copyOf(cluster.lab.world.failures()));
    }

    /** It has told one other node, and no client asks for anything any more. */
    @ParameterizedTest
    @CsvSource({"3c-hardened, n1", "3d-hardened, n1", "3d-hardened, n4", "3e-hardened, n1", "3e-hardened, n3"})
    void whatADeadNodeHasToldSomeComesToAll(String stage, String told) throws SourceProblem {
        var cluster = new Cluster(stage, "--node-count 5 --latency 100", 1);
        var leaves = cluster.ids.subList(1, 5);
        var unheard =
                leaves.stream().filter(id -> !id.equals(told)).collect(Collectors.toMap(id -> id, id -> Set.of("n0")));
        cluster.lab.run(() -> {
            cluster.beginAll();
            cluster.client.sleep(Duration.ofMinutes(1));
            cluster.lab.world.begin(new Act(Fault.ONE_WAY, 0, new Cut(unheard)));
            cluster.tell("n0", 7);
            cluster.client.sleep(Duration.ofMillis(300));
            cluster.lab.world.remove("n0");
            for (var id : leaves)
                assertEquals(id.equals(told), cluster.told(id, VALUES).contains(7), id);
            cluster.client.sleep(Duration.ofMinutes(1));
            for (var id : leaves) assertEquals(Set.of(7), cluster.told(id, VALUES), id);
        });
    }

    /** It answers, but ever later: more comes than it can handle. Relieved of that it is quick again, and must not come back. */
    @ParameterizedTest
    @CsvSource({"3d-hardened, 20, 600", "3d-hardened, 50, 600", "3e-hardened, 100, 2000"})
    void aSlowHubIsReplacedForGood(String stage, long paceMillis, int limitMillis) throws SourceProblem {
        var cluster = new Cluster(stage, "--node-count 25 --latency 100", 1);
        var client = cluster.client;
        cluster.lab.run(() -> {
            cluster.beginAll();
            client.sleep(Duration.ofSeconds(10));
            cluster.lab.world.begin(new Act(Fault.SLOW, 0, new Effect.Slow("n0", paceMillis * 1_000_000)));
            for (int i = 1; i <= 2_000; i++) {
                int value = i;
                client.go(() -> cluster.tell("n" + (1 + value % 24), value));
                client.sleep(Duration.ofMillis(20));
                int due =
                        value - (value > 1_100 ? limitMillis : 10_000) / 20; // it takes a while to be two seconds late
                if (due > 0 && value % 25 == 0)
                    assertTrue(cluster.told("n9", due).contains(due), "value " + due + " is late");
            }
        });
    }

    /** All nodes are told values, ten a second; each that n20 is told must be at n21 in time. */
    private static void staysInTime(Cluster cluster, int fromSeconds, int limitMillis) {
        for (int i = 0; i < 600; i++) {
            int value = i;
            cluster.client.go(() -> cluster.tell("n" + value % 25, value));
            int due = value - limitMillis / 100 - 1;
            if (due >= 10 * fromSeconds && due % 25 == 20)
                assertTrue(cluster.told("n21", due).contains(due), "value " + due + " is late");
            cluster.client.sleep(Duration.ofMillis(100));
        }
    }

    @ParameterizedTest
    @CsvSource({"3d-hardened, 600", "3e-hardened, 2000"})
    void aLeafThatHearsNothingDeposesNoHub(String stage, int limitMillis) throws SourceProblem {
        var cluster = new Cluster(stage, "--node-count 25 --latency 100", 1);
        cluster.lab.run(() -> {
            cluster.beginAll();
            cluster.lab.world.begin(new Act(Fault.ONE_WAY, 0, new Cut(Map.of("n3", Set.copyOf(cluster.ids)))));
            staysInTime(cluster, 0, limitMillis);
        });
    }

    @ParameterizedTest
    @CsvSource({"3d-hardened, 600", "3e-hardened, 2000"})
    void theNextHubIsFoundWithoutTryingAllWhoAreAway(String stage, int limitMillis) throws SourceProblem {
        var cluster = new Cluster(stage, "--node-count 25 --latency 100", 1);
        cluster.lab.run(() -> {
            cluster.beginAll();
            cluster.ids
                    .subList(0, 12)
                    .forEach(id -> cluster.lab.world.begin(new Act(Fault.PARTITION, 0, Cut.off(id, cluster.ids))));
            staysInTime(cluster, 15, limitMillis);
        });
    }

    /** To a leaf that has nothing to tell, and so does not notice; and from it. */
    @ParameterizedTest
    @ValueSource(strings = {"3d-hardened", "3e-hardened"})
    void newsGoesRoundACutLinkToTheHub(String stage) throws SourceProblem {
        var cluster = new Cluster(stage, "--node-count 5 --latency 100", 1);
        cluster.lab.run(() -> {
            cluster.beginAll();
            cluster.client.sleep(Duration.ofSeconds(20));
            cluster.lab.world.begin(new Act(Fault.LINK, 0, new Cut(Map.of("n0", Set.of("n3"), "n3", Set.of("n0")))));
            cluster.tell("n1", 7);
            cluster.client.sleep(Duration.ofSeconds(15));
            everybodyHas(Set.of(7), cluster);
            cluster.tell("n3", 8);
            cluster.client.sleep(Duration.ofSeconds(15));
            everybodyHas(Set.of(7, 8), cluster);
        });
    }

    /** The hub does not reach n2, and does not hear n1, which it asks for help. Its clients never rest. */
    @ParameterizedTest
    @ValueSource(strings = {"3d-hardened", "3e-hardened"})
    void whoIsAskedForHelpGivesItThoughTheAskerDoesNotHearIt(String stage) throws SourceProblem {
        var cluster = new Cluster(stage, "--node-count 3 --latency 100", 1);
        cluster.lab.run(() -> {
            cluster.beginAll();
            cluster.client.sleep(Duration.ofSeconds(25));
            cluster.lab.world.begin(new Act(Fault.ONE_WAY, 0, new Cut(Map.of("n2", Set.of("n0"), "n0", Set.of("n1")))));
            for (int value = 1; value <= 60; value++) {
                cluster.tell("n0", value);
                cluster.client.sleep(Duration.ofMillis(500));
            }
            assertTrue(cluster.told("n2", VALUES).contains(20));
        });
    }

    /** What nine nodes send each other in each of two half minutes, while they are told twenty values a second. */
    private static List<Long> messagesByHalfMinutes(String stage, int latencyMillis) throws SourceProblem {
        var cluster = new Cluster(stage, "--node-count 9 --latency " + latencyMillis, 1);
        var messages = new ArrayList<Long>();
        cluster.lab.run(() -> {
            cluster.beginAll();
            for (int i = 1; i <= 1_200; i++) {
                int value = i;
                cluster.client.go(() -> cluster.tell("n" + value % 9, value));
                cluster.client.sleep(Duration.ofMillis(50));
                if (i % 600 == 0) messages.add(cluster.serverMessages());
            }
        });
        return List.of(messages.getFirst(), messages.getLast() - messages.getFirst());
    }

    /** No answer comes within the first timeout. Until that is learned nodes ask each other; to give up hubs costs more. */
    @ParameterizedTest
    @CsvSource({
        "3d-hardened, 1000, 1.4, 0.02",
        "3d-hardened, 1500, 1.4, 0.02",
        "3e-hardened, 1500, 1.4, 0.02",
        "3e-hardened, 1800, 1.7, 0.05"
    })
    void aSlowNetworkCostsMoreOnlyUntilItIsMeasured(
            String stage, int latencyMillis, double timesAtFirst, double partLater) throws SourceProblem {
        long usual = messagesByHalfMinutes(stage, 100).getLast();
        var slow = messagesByHalfMinutes(stage, latencyMillis);
        assertTrue(slow.getFirst() <= timesAtFirst * usual, slow + " against " + usual);
        assertEquals(usual, slow.getLast(), partLater * usual);
    }

    /** Whenever in the round of checks it is lost, and however long the nodes have learned to wait for an answer. */
    @ParameterizedTest
    @CsvSource({"3d-hardened, n0", "3d-hardened, n1", "3e-hardened, n0", "3e-hardened, n1"})
    void onASlowNetworkWhatWasLostIsSentAgainWithinTenSeconds(String stage, String origin) throws SourceProblem {
        var cluster = new Cluster(stage, "--node-count 2 --latency 2400", 1);
        var cut = new Cut(Map.of("n0", Set.of("n1"), "n1", Set.of("n0")));
        cluster.lab.run(() -> {
            cluster.beginAll();
            for (int value = 1; value <= 16; value++) {
                cluster.client.sleep(Duration.ofMillis(30_000 + 500 * value));
                var act = new Act(Fault.LINK, 0, cut);
                cluster.lab.world.begin(act);
                cluster.tell(origin, value);
                cluster.client.sleep(Duration.ofMillis(1_500));
                cluster.lab.world.end(act);
                cluster.client.sleep(Duration.ofMillis(8_500)); // a read waits behind what is under way then
                for (var id : cluster.ids) assertTrue(cluster.told(id, VALUES).contains(value), id + ": " + value);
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
    void aSlowNetworkFallsSilentToo(String stage, int nodes) throws SourceProblem {
        var cluster = new Cluster(stage, "--latency 2500 --node-count " + nodes, 1);
        var client = cluster.client;
        cluster.lab.run(() -> {
            cluster.beginAll();
            broadcastAll(cluster);
            client.sleep(Duration.ofMinutes(3));
            everybodyHas(ALL, cluster);
            for (var id : cluster.ids) { // whoever has the last word
                isSilentForAMinute(cluster);
                cluster.tell(id, 100 + cluster.ids.indexOf(id));
                client.sleep(Duration.ofMinutes(3));
            }
            isSilentForAMinute(cluster);
        });
    }

    @ParameterizedTest
    @ValueSource(strings = {"3c-hardened", "3d-hardened", "3e-hardened"})
    void anIdleNetworkIsSilentWhateverHappenedBefore(String stage) throws SourceProblem {
        var cluster = new Cluster(stage, "--node-count 5 --latency 100", 1);
        var client = cluster.client;
        var network = cluster.lab.world.network();
        var faults = Set.of(Fault.LOSS, Fault.DUPLICATION, Fault.REORDERING);
        cluster.lab.run(() -> {
            cluster.beginAll();
            var fates = new Fates(faults, Set.of(), new SplittableRandom(1));
            network.tempt(fates);
            for (var fault : faults) fates.befallNext(fault);
            broadcastAll(cluster);
            network.tempt(null);
            client.sleep(Duration.ofSeconds(30));
            everybodyHas(ALL, cluster);
            isSilentForAMinute(cluster);
            for (var fault : faults) assertTrue(network.damage().strikes(fault) > 0, fault.word());
        });
    }
}
