package faults;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicBoolean;
import node.RpcError;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import sim.SentMessage;
import sim.fault.Act;
import sim.fault.Cut;
import sim.fault.Fault;

/** Nodes with logs that begin anew while others do, and do not hear each other at the wrong moments. */
final class OverlappingRestartsTest extends ScriptedCluster {
    private static final Duration LATENCY = Duration.ofMillis(10);
    private static final String MAJORITY = "5c-majority";

    private void pass(int millis) {
        cluster.runFor(Duration.ofMillis(millis));
    }

    /** Until this is ended, none of {@code deaf} hears {@code sender}. */
    private Act silence(String sender, String... deaf) {
        var deafTo = new TreeMap<String, Set<String>>();
        for (var receiver : deaf) deafTo.put(receiver, Set.of(sender));
        var act = new Act(Fault.ONE_WAY, 0, new Cut(deafTo));
        cluster.engine().faults().begin(act);
        return act;
    }

    private Act cutOff(String node) {
        var act = new Act(Fault.PARTITION, 0, Cut.off(node, cluster.nodeIds()));
        cluster.engine().faults().begin(act);
        return act;
    }

    /** What all have in the end begins with what one has shown before. */
    private void assertLogsBeginWith(List<List<Long>> shown) {
        for (var id : cluster.nodeIds()) {
            var log = client.poll(id, 0);
            assertTrue(log.size() >= shown.size(), id + " has " + log);
            assertEquals(shown, log.subList(0, shown.size()), id);
            assertEquals(client.poll("n0", 0), log, id);
        }
    }

    /** The earlier life of b had the first message from c: so c does not tell the next one, and then forgets it too. */
    @ParameterizedTest
    @CsvSource({"n0, n1, n2", "n0, n2, n1", "n1, n0, n2", "n1, n2, n0", "n2, n0, n1", "n2, n1, n0"})
    void showNothingWhileAnEarlierMessageIsOnItsWay(String a, String b, String c) {
        play(MAJORITY, 3, LATENCY, () -> {
            var faults = cluster.engine().faults();
            pass(1_000);
            var toA = silence(c, a);
            long first = client.append(c, 1);
            pass(200);
            client.append(a, 2);
            pass(1_200); // c has had no answer of a yet, and so tries again after two seconds
            var toC = silence(b, c);
            cluster.restart(b);
            pass(200);
            faults.end(toC);
            client.go(() -> client.append(c, 3));
            faults.end(toA);
            pass(1_300); // a has the first message now
            var fromA = silence(a, c);
            cluster.restart(c);
            pass(2_000);
            var shown = client.poll(b, 0);
            faults.end(fromA);
            pass(5_000);
            assertLogsBeginWith(shown);
            assertEquals(List.of(first, 1L), client.poll(b, 0).getFirst());
        });
    }

    /** n1 is told late of a message that n0 had, when n0 has ended, and its next life has promised that there is none. */
    @ParameterizedTest
    @ValueSource(ints = {10, 15, 20, 25, 30, 35, 40})
    void believeNoAnswerOfAnEndedLife(int afterMillis) {
        play(MAJORITY, 3, LATENCY, () -> {
            var faults = cluster.engine().faults();
            pass(1_000);
            var cut = cutOff("n0");
            for (int msg = 0; msg < 10; msg++) client.append("n1", msg);
            client.go(() -> client.append("n0", 10));
            pass(50);
            faults.end(cut);
            cluster.restart("n1");
            pass(afterMillis);
            var spike = cluster.network().delay(SentMessage::isBetweenServers, Duration.ofMillis(1_500));
            pass(10);
            spike.cancel();
            pass(10);
            cluster.restart("n0");
            pass(1_000);
            var shown = client.poll("n2", 0);
            pass(5_000);
            assertLogsBeginWith(shown);
        });
    }

    /** Of five n1 alone has heard of a message, and its node, which begins anew, of n1. */
    @ParameterizedTest
    @ValueSource(ints = {85, 90, 150, 300, 400})
    void showWhatAMajorityHas(int afterMillis) {
        play(MAJORITY, 5, LATENCY, () -> {
            var faults = cluster.engine().faults();
            pass(1_000);
            var cut = silence("n0", "n2", "n3", "n4");
            client.go(() -> client.append("n0", 1));
            pass(300); // n1 tells the others what time it is
            faults.end(cut);
            cluster.restart("n0");
            pass(afterMillis);
            faults.begin(cut);
            var shown = pollOrNothing("n0");
            List.of("n0", "n1").forEach(cluster::crash);
            faults.end(cut);
            List.of("n0", "n1").forEach(cluster::restart);
            pass(5_000);
            assertLogsBeginWith(shown);
        });
    }

    private List<List<Long>> pollOrNothing(String id) {
        try {
            return client.poll(id, 0);
        } catch (RpcError e) {
            return List.of(); // it does not serve yet
        }
    }

    /** A node that begins anew has had a promise of one epoch when the next begins, and must hear all again. */
    @ParameterizedTest
    @CsvSource({"n0, n1, n2", "n0, n2, n1", "n1, n0, n2", "n1, n2, n0", "n2, n0, n1", "n2, n1, n0"})
    void keepNoPromiseOfAnEarlierEpoch(String a, String b, String c) {
        play("5c-hardened", 3, LATENCY, () -> {
            var faults = cluster.engine().faults();
            pass(5_000);
            var fromA = silence(a, c);
            client.append(a, 1);
            pass(500);
            client.append(b, 2);
            pass(1_000);
            cluster.crash(a);
            faults.end(fromA);
            var fromB = silence(b, a);
            cluster.restart(a);
            pass(8_000);
            cluster.restart(c);
            pass(8_000);
            var cuts = List.of(fromB, silence(c, a), silence(c, b));
            cluster.restart(b);
            for (var cut : cuts) {
                faults.end(cut);
                pass(10_000);
            }
            var last = List.of(client.append(a, 3), 3L);
            pass(1_000);
            assertEquals(last, client.poll(a, 0).getLast());
            assertLogsBeginWith(client.poll(a, 0));
        });
    }

    /** Some node has the message at all times, but none of them when a asks it. It goes round by b, so that is the hub. */
    @ParameterizedTest
    @CsvSource({"n1, n0, n2, n3", "n1, n0, n3, n2", "n2, n0, n3, n1", "n3, n0, n1, n2"})
    void missNothingThatGoesRound(String a, String b, String c, String d) {
        play("5c-hardened", 4, LATENCY, () -> {
            var faults = cluster.engine().faults();
            pass(1_000);
            var fromA = silence(a, c, d);
            var sent = List.of(List.of(client.append(a, 1), 1L));
            pass(500);
            cluster.crash(a);
            cluster.crash(c);
            faults.end(fromA);
            var fromB = silence(b, a, c);
            cluster.restart(a);
            cluster.restart(c);
            pass(500); // c tells a that it has nothing
            var fromC = silence(c, a);
            faults.end(fromB);
            fromB = silence(b, a);
            pass(3_000); // b tells c
            var cut = cutOff(c);
            cluster.restart(b);
            faults.end(fromB);
            faults.end(fromC);
            pass(5_000); // and now b has nothing either
            faults.end(cut);
            pass(10_000);
            for (var id : cluster.nodeIds()) assertEquals(sent, client.poll(id, 0), id);
        });
    }

    /** Of five, n1 has a commit and forgets it, and then n2 has it: with n0 that is two. */
    @ParameterizedTest
    @ValueSource(strings = {"a", "a b"})
    void whoHasForgottenACommitCountsForNoMajority(String keys) {
        var offsets = new TreeMap<String, Long>();
        for (var key : keys.split(" ")) offsets.put(key, 7L);
        var isAcknowledged = new AtomicBoolean();
        play(MAJORITY, 5, LATENCY, () -> {
            pass(1_000);
            var toTheRest = silence("n0", "n3", "n4");
            var toN2 = silence("n0", "n2");
            client.go(() -> {
                client.commit("n0", offsets, Duration.ofMinutes(1));
                isAcknowledged.set(true);
            });
            pass(300);
            silence("n0", "n1");
            silence("n2", "n1");
            cluster.restart("n1");
            pass(300);
            cluster.engine().faults().end(toN2);
            pass(2_000);
            assertFalse(isAcknowledged.get());
            cluster.engine().faults().end(toTheRest);
            pass(2_200);
            assertTrue(isAcknowledged.get());
        });
    }
}
