package faults;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import bench.source.SourceProblem;
import bench.world.faults.Act;
import bench.world.faults.Cut;
import bench.world.faults.Fault;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicBoolean;
import node.RpcError;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Nodes with logs that begin anew while others do, and do not hear each other at the wrong moments. */
final class OverlappingRestartsTest {
    private static final String MAJORITY = "5c-majority";

    private static Cluster cluster(String answer, int nodes) throws SourceProblem {
        return new Cluster(answer, "--latency 10 --node-count " + nodes, 1);
    }

    private static void pass(Cluster cluster, int millis) {
        cluster.client.sleep(Duration.ofMillis(millis));
    }

    /** Until this is ended, none of {@code deaf} hears {@code sender}. */
    private static Act silence(Cluster cluster, String sender, String... deaf) {
        var deafTo = new TreeMap<String, Set<String>>();
        for (var receiver : deaf) deafTo.put(receiver, Set.of(sender));
        var act = new Act(Fault.ONE_WAY, 0, new Cut(deafTo));
        cluster.lab.world.begin(act);
        return act;
    }

    private static Act cutOff(Cluster cluster, String node) {
        var act = new Act(Fault.PARTITION, 0, Cut.off(node, cluster.ids));
        cluster.lab.world.begin(act);
        return act;
    }

    /** What all have in the end begins with what one has shown before. */
    private static void assertLogsBeginWith(List<List<Long>> shown, Cluster cluster) {
        for (var id : cluster.ids) {
            var log = cluster.poll(id, 0);
            assertTrue(log.size() >= shown.size(), id + " has " + log);
            assertEquals(shown, log.subList(0, shown.size()), id);
            assertEquals(cluster.poll("n0", 0), log, id);
        }
    }

    /** The earlier life of b had the first message from c: so c does not tell the next one, and then forgets it too. */
    @ParameterizedTest
    @CsvSource({"n0, n1, n2", "n0, n2, n1", "n1, n0, n2", "n1, n2, n0", "n2, n0, n1", "n2, n1, n0"})
    void showNothingWhileAnEarlierMessageIsOnItsWay(String a, String b, String c) throws SourceProblem {
        var cluster = cluster(MAJORITY, 3);
        var world = cluster.lab.world;
        cluster.lab.run(() -> {
            cluster.beginAll();
            pass(cluster, 1_000);
            var toA = silence(cluster, c, a);
            long first = cluster.send(c, 1);
            pass(cluster, 200);
            cluster.send(a, 2);
            pass(cluster, 1_200); // c has had no answer of a yet, and so tries again after two seconds
            var toC = silence(cluster, b, c);
            cluster.beginAnew(b);
            pass(cluster, 200);
            world.end(toC);
            cluster.client.go(() -> cluster.send(c, 3));
            world.end(toA);
            pass(cluster, 1_300); // a has the first message now
            var fromA = silence(cluster, a, c);
            cluster.beginAnew(c);
            pass(cluster, 2_000);
            var shown = cluster.poll(b, 0);
            world.end(fromA);
            pass(cluster, 5_000);
            assertLogsBeginWith(shown, cluster);
            assertEquals(List.of(first, 1L), cluster.poll(b, 0).getFirst());
        });
    }

    /** n1 is told late of a message that n0 had, when n0 has ended, and its next life has promised that there is none. */
    @ParameterizedTest
    @ValueSource(ints = {10, 15, 20, 25, 30, 35, 40})
    void believeNoAnswerOfAnEndedLife(int afterMillis) throws SourceProblem {
        var cluster = cluster(MAJORITY, 3);
        var world = cluster.lab.world;
        cluster.lab.run(() -> {
            cluster.beginAll();
            pass(cluster, 1_000);
            var cut = cutOff(cluster, "n0");
            for (int msg = 0; msg < 10; msg++) cluster.send("n1", msg);
            cluster.client.go(() -> cluster.send("n0", 10));
            pass(cluster, 50);
            world.end(cut);
            cluster.beginAnew("n1");
            pass(cluster, afterMillis);
            var spike = Cluster.spike(1_500);
            world.begin(spike);
            pass(cluster, 10);
            world.end(spike);
            pass(cluster, 10);
            cluster.beginAnew("n0");
            pass(cluster, 1_000);
            var shown = cluster.poll("n2", 0);
            pass(cluster, 5_000);
            assertLogsBeginWith(shown, cluster);
        });
    }

    /** Of five n1 alone has heard of a message, and its node, which begins anew, of n1. */
    @ParameterizedTest
    @ValueSource(ints = {85, 90, 150, 300, 400})
    void showWhatAMajorityHas(int afterMillis) throws SourceProblem {
        var cluster = cluster(MAJORITY, 5);
        var world = cluster.lab.world;
        cluster.lab.run(() -> {
            cluster.beginAll();
            pass(cluster, 1_000);
            var cut = silence(cluster, "n0", "n2", "n3", "n4");
            cluster.client.go(() -> cluster.send("n0", 1));
            pass(cluster, 300); // n1 tells the others what time it is
            world.end(cut);
            cluster.beginAnew("n0");
            pass(cluster, afterMillis);
            world.begin(cut);
            var shown = pollOrNothing(cluster, "n0");
            List.of("n0", "n1").forEach(world::remove);
            world.end(cut);
            List.of("n0", "n1").forEach(cluster::begin);
            pass(cluster, 5_000);
            assertLogsBeginWith(shown, cluster);
        });
    }

    private static List<List<Long>> pollOrNothing(Cluster cluster, String id) {
        try {
            return cluster.poll(id, 0);
        } catch (RpcError e) {
            return List.of(); // it does not serve yet
        }
    }

    /** A node that begins anew has had a promise of one epoch when the next begins, and must hear all again. */
    @ParameterizedTest
    @CsvSource({"n0, n1, n2", "n0, n2, n1", "n1, n0, n2", "n1, n2, n0", "n2, n0, n1", "n2, n1, n0"})
    void keepNoPromiseOfAnEarlierEpoch(String a, String b, String c) throws SourceProblem {
        var cluster = cluster("5c-hardened", 3);
        var world = cluster.lab.world;
        cluster.lab.run(() -> {
            cluster.beginAll();
            pass(cluster, 5_000);
            var fromA = silence(cluster, a, c);
            cluster.send(a, 1);
            pass(cluster, 500);
            cluster.send(b, 2);
            pass(cluster, 1_000);
            world.remove(a);
            world.end(fromA);
            var fromB = silence(cluster, b, a);
            cluster.begin(a);
            pass(cluster, 8_000);
            cluster.beginAnew(c);
            pass(cluster, 8_000);
            var cuts = List.of(fromB, silence(cluster, c, a), silence(cluster, c, b));
            cluster.beginAnew(b);
            for (var cut : cuts) {
                world.end(cut);
                pass(cluster, 10_000);
            }
            var last = List.of(cluster.send(a, 3), 3L);
            pass(cluster, 1_000);
            assertEquals(last, cluster.poll(a, 0).getLast());
            assertLogsBeginWith(cluster.poll(a, 0), cluster);
        });
    }

    /** Some node has the message at all times, but none of them when a asks it. It goes round by b, so that is the hub. */
    @ParameterizedTest
    @CsvSource({"n1, n0, n2, n3", "n1, n0, n3, n2", "n2, n0, n3, n1", "n3, n0, n1, n2"})
    void missNothingThatGoesRound(String a, String b, String c, String d) throws SourceProblem {
        var cluster = cluster("5c-hardened", 4);
        var world = cluster.lab.world;
        cluster.lab.run(() -> {
            cluster.beginAll();
            pass(cluster, 1_000);
            var fromA = silence(cluster, a, c, d);
            var sent = List.of(List.of(cluster.send(a, 1), 1L));
            pass(cluster, 500);
            world.remove(a);
            world.remove(c);
            world.end(fromA);
            var fromB = silence(cluster, b, a, c);
            cluster.begin(a);
            cluster.begin(c);
            pass(cluster, 500); // c tells a that it has nothing
            var fromC = silence(cluster, c, a);
            world.end(fromB);
            fromB = silence(cluster, b, a);
            pass(cluster, 3_000); // b tells c
            var cut = cutOff(cluster, c);
            cluster.beginAnew(b);
            world.end(fromB);
            world.end(fromC);
            pass(cluster, 5_000); // and now b has nothing either
            world.end(cut);
            pass(cluster, 10_000);
            for (var id : cluster.ids) assertEquals(sent, cluster.poll(id, 0), id);
        });
    }

    /** Of five, n1 has a commit and forgets it, and then n2 has it: with n0 that is two. */
    @ParameterizedTest
    @ValueSource(strings = {"a", "a b"})
    void whoHasForgottenACommitCountsForNoMajority(String keys) throws SourceProblem {
        var cluster = cluster(MAJORITY, 5);
        var offsets = new TreeMap<String, Long>();
        for (var key : keys.split(" ")) offsets.put(key, 7L);
        var isAcknowledged = new AtomicBoolean();
        cluster.lab.run(() -> {
            cluster.beginAll();
            pass(cluster, 1_000);
            var toTheRest = silence(cluster, "n0", "n3", "n4");
            var toN2 = silence(cluster, "n0", "n2");
            cluster.client.go(() -> {
                cluster.commit("n0", offsets, Duration.ofMinutes(1));
                isAcknowledged.set(true);
            });
            pass(cluster, 300);
            silence(cluster, "n0", "n1");
            silence(cluster, "n2", "n1");
            cluster.beginAnew("n1");
            pass(cluster, 300);
            cluster.lab.world.end(toN2);
            pass(cluster, 2_000);
            assertFalse(isAcknowledged.get());
            cluster.lab.world.end(toTheRest);
            pass(cluster, 2_200);
            assertTrue(isAcknowledged.get());
        });
    }
}
