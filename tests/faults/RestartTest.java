package faults;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import kv.Kv;
import node.RpcError;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import sim.SentMessage;

/** A node that begins anew, with nothing in its memory, among others that go on. */
final class RestartTest extends ScriptedCluster {
    private static final Duration SECOND = Duration.ofSeconds(1);
    private static final Duration LATENCY = Duration.ofMillis(10);
    private static final String MAJORITY = "5c-majority";

    @ParameterizedTest
    @ValueSource(strings = {"6b-hardened", "6c-hardened"})
    void ofTransactionsReadsWhatWasWrittenAndWritesWhatCounts(String stage) {
        play(stage, 3, LATENCY, () -> {
            for (int value = 1; value <= 5; value++) client.write("n0", 1, value);
            client.write("n1", 2, 7);
            cluster.runFor(SECOND);
            cluster.restart("n0");
            client.write("n0", 1, 6);
            cluster.runFor(SECOND);
            for (var id : cluster.nodeIds())
                assertEquals(List.of(6, 7), Arrays.asList(client.read(id, 1), client.read(id, 2)), id);
        });
    }

    /** An earlier life may have written more often than a clock's milliseconds pass. */
    @ParameterizedTest
    @ValueSource(strings = {"6b-hardened", "6c-hardened"})
    void ofTransactionsWritesWhatCountsAfterAnyNumberOfWrites(String stage) {
        play(stage, 3, LATENCY, () -> {
            for (int value = 1; value <= 5_000; value++) {
                int written = value;
                client.go(() -> client.write("n0", 1, written));
            }
            cluster.runFor(SECOND);
            cluster.restart("n0");
            client.write("n0", 1, 5_001);
            cluster.runFor(SECOND);
            for (var id : cluster.nodeIds()) assertEquals(5_001, client.read(id, 1), id);
        });
    }

    @Test
    void ofLogsGoesOnBehindWhatItToldInItsEarlierLife() {
        play("5c-hardened", 3, LATENCY, () -> {
            cluster.runFor(Duration.ofSeconds(3)); // the first could not ask those that did not run yet
            var log = new ArrayList<List<Long>>();
            for (int msg = 1; msg <= 5; msg++) log.add(List.of(client.append("n0", msg), (long) msg));
            client.commit("n0", log.get(3).getFirst());
            cluster.runFor(SECOND);
            cluster.restart("n0");
            log.add(List.of(client.append("n0", 6), 6L));
            assertEquals(log.get(3).getFirst(), client.committed("n0"));
            cluster.runFor(SECOND);
            for (var id : cluster.nodeIds()) assertEquals(log, client.poll(id, 0), id);
        });
    }

    /** What an earlier life told arrives when the new one has asked what is known of it, and promises more than that knows. */
    @ParameterizedTest
    @ValueSource(ints = {400, 500, 600, 700, 800, 900, 1000, 1100})
    void ofLogsIsHeardThoughAnAnswerOfItsEarlierLifeIsLate(int lifeMillis) {
        play("5c-hardened", 3, LATENCY, () -> {
            cluster.runFor(Duration.ofSeconds(3));
            var spike = cluster.network().delay(SentMessage::isBetweenServers, Duration.ofMillis(300));
            for (int millis = 0; millis < lifeMillis; millis += 5) {
                client.append("n0", millis);
                cluster.runFor(Duration.ofMillis(3));
            }
            spike.cancel();
            cluster.restart("n0");
            var sent = new ArrayList<List<Long>>();
            for (int msg = 10_000; msg < 10_100; msg++) {
                sent.add(List.of(client.append("n0", msg), (long) msg));
                cluster.runFor(Duration.ofMillis(10));
            }
            cluster.runFor(SECOND);
            for (var id : cluster.nodeIds()) assertEquals(Set.of(), without(sent, client.poll(id, 0)), id);
        });
    }

    private static Set<List<Long>> without(List<List<Long>> sent, List<List<Long>> seen) {
        var missing = new LinkedHashSet<>(sent);
        seen.forEach(missing::remove);
        return missing;
    }

    /** Whoever serves clients again has all that the next one to go has. */
    @ParameterizedTest
    @ValueSource(strings = {"5c-hardened", MAJORITY})
    void ofLogsLosesNothingWhenAllDoSoOneAfterTheOther(String answer) {
        play(answer, 3, LATENCY, () -> {
            cluster.runFor(Duration.ofSeconds(3));
            var sent = new ArrayList<List<Long>>();
            for (int msg = 0; msg < 100; msg++) sent.add(List.of(client.append("n2", msg), (long) msg));
            cluster.runFor(SECOND);
            for (var id : cluster.nodeIds()) {
                cluster.restart(id);
                assertEquals(sent, client.poll(id, 0), id);
            }
        });
    }

    /** One is down, and what was acknowledged without it is nowhere but in the memories of those that now end. */
    @ParameterizedTest
    @CsvSource({"n0, n1, n2", "n0, n2, n1", "n1, n0, n2", "n1, n2, n0", "n2, n0, n1", "n2, n1, n0"})
    void ofLogsLosesNothingThatAMajorityHad(String down, String first, String second) {
        play(MAJORITY, 3, LATENCY, () -> {
            cluster.runFor(SECOND);
            cluster.crash(down);
            var sent = new ArrayList<List<Long>>();
            for (int msg = 0; msg < 100; msg++)
                sent.add(List.of(client.append(msg % 2 == 0 ? first : second, msg), (long) msg));
            for (var id : List.of(first, second)) {
                cluster.restart(id);
                cluster.runFor(SECOND);
            }
            cluster.restart(down);
            for (int msg = 100; msg < 200; msg++)
                sent.add(List.of(client.append(cluster.nodeIds().get(msg % 3), msg), (long) msg));
            cluster.runFor(SECOND);
            for (var id : cluster.nodeIds()) assertEquals(sent, client.poll(id, 0), id);
        });
    }

    @Test
    void ofLogsLosesNoCommitThatAMajorityHad() {
        play(MAJORITY, 3, LATENCY, () -> {
            long offset = client.append("n0", 1);
            client.commit("n0", offset);
            cluster.restart("n0");
            cluster.runFor(SECOND);
            for (var id : cluster.nodeIds()) assertEquals(offset, client.committed(id), id);
        });
    }

    @Test
    void ofLogsHasShownNoCommitThatItAloneHad() {
        play(MAJORITY, 3, LATENCY, () -> {
            long first = client.append("n1", 1);
            long second = client.append("n1", 2);
            client.commit("n1", first);
            cluster.network().isolate("n1");
            assertThrows(RpcError.class, () -> client.commit("n1", second));
            assertEquals(first, client.committed("n1"));
        });
    }

    /** Nobody has the time to fetch what a life takes that ends at once; the first of all may be lost so. */
    @ParameterizedTest
    @ValueSource(ints = {1, 2_000})
    void ofLogsGivesNoOffsetAgainThatAnyLifeGave(int messages) {
        play("5c-hardened", 3, LATENCY, () -> {
            cluster.runFor(Duration.ofSeconds(3));
            long last = 0;
            for (int life = 0; life < 3; life++) {
                for (int msg = 0; msg < messages; msg++) {
                    long offset = client.append("n0", msg);
                    assertTrue(offset > last, offset + " after " + last);
                    last = offset;
                }
                cluster.restart("n0");
            }
        });
    }

    /** Not every node has had as many lives, and one that is cut off soon hears little of the others'. */
    @ParameterizedTest
    @ValueSource(ints = {580, 600, 620, 640})
    void ofLogsGivesNoOffsetAgainWhenAllMemoriesAreLost(int cutAfterMillis) {
        play("5c-hardened", 3, LATENCY, () -> {
            cluster.runFor(SECOND);
            cluster.restart("n2");
            cluster.runFor(SECOND);
            var given = new LinkedHashSet<Long>();
            for (int msg = 0; msg < 50; msg++) given.add(client.append("n0", msg));
            cluster.powerLoss();
            cluster.nodeIds().forEach(cluster::restart);
            cluster.runFor(Duration.ofMillis(cutAfterMillis));
            cluster.network().isolate("n0");
            for (int msg = 50; msg < 100; msg++) given.add(client.append("n0", msg));
            assertEquals(100, given.size());
        });
    }

    /** One that begins asks another, whose answer is slow; that one ends, and its next life has less to tell. */
    @ParameterizedTest
    @ValueSource(ints = {150, 160, 170, 180, 190, 200, 210, 220})
    void ofLogsBelievesNoEndedLifeWhenItBeginsEither(int afterMillis) {
        play("5c-hardened", 3, LATENCY, () -> {
            cluster.runFor(SECOND);
            for (int msg = 0; msg < 5; msg++) client.append("n0", msg);
            cluster.runFor(SECOND);
            cluster.crash("n2");
            cluster.restart("n1");
            cluster.runFor(Duration.ofMillis(afterMillis));
            var spike = cluster.network().delay(SentMessage::isBetweenServers, Duration.ofMillis(900));
            cluster.runFor(Duration.ofMillis(30));
            spike.cancel();
            cluster.restart("n0");
            cluster.restart("n2");
            cluster.runFor(Duration.ofSeconds(5));
            assertEquals(client.poll("n0", 0), client.poll("n1", 0));
        });
    }

    /** A question that is asked again, since its answer was slow, is not another life. */
    @Test
    void ofLogsCountsNoLifeTwice() {
        play("5c-hardened", 3, LATENCY, () -> {
            var spike = cluster.network().delay(SentMessage::isBetweenServers, Duration.ofMillis(3_000));
            cluster.runFor(Duration.ofSeconds(30));
            spike.cancel();
            assertTrue(
                    spike.matched().stream()
                            .anyMatch(m -> m.src().equals("n0") && m.dest().equals(Kv.LIN)),
                    "n0 did not repeat its request");
            cluster.runFor(Duration.ofSeconds(10));
            for (int msg = 1; msg <= 5; msg++) {
                long offset = client.append("n0", msg);
                assertTrue(offset < 1_000, "offset " + offset);
            }
        });
    }

    @Test
    void ofLogsTellsWhatFillsAMessageToTheLast() {
        play("5c-hardened", 3, LATENCY, () -> {
            cluster.runFor(Duration.ofSeconds(3));
            for (int msg = 0; msg < 10_000; msg++) { // as many as a node tells at once, all between two questions
                int sent = msg;
                client.go(() -> client.append("n0", sent));
            }
            cluster.runFor(Duration.ofSeconds(3));
            for (var id : cluster.nodeIds())
                assertEquals(1_000, client.poll(id, 0).size(), id); // the first page
        });
    }
}
