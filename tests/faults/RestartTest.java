package faults;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import bench.source.SourceProblem;
import bench.world.faults.Act;
import bench.world.faults.Cut;
import bench.world.faults.Fault;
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
import tools.jackson.databind.JsonNode;

/** A node that begins anew, with nothing in its memory, among others that go on. */
final class RestartTest {
    private static final Duration SECOND = Duration.ofSeconds(1);
    private static final String MAJORITY = "5c-majority";

    private static Cluster cluster(String stage) throws SourceProblem {
        return new Cluster(stage, "--node-count 3 --latency 10", 1);
    }

    @ParameterizedTest
    @ValueSource(strings = {"6b-hardened", "6c-hardened"})
    void ofTransactionsReadsWhatWasWrittenAndWritesWhatCounts(String stage) throws SourceProblem {
        var cluster = cluster(stage);
        cluster.lab.run(() -> {
            cluster.beginAll();
            for (int value = 1; value <= 5; value++) cluster.write("n0", 1, value);
            cluster.write("n1", 2, 7);
            cluster.client.sleep(SECOND);
            cluster.beginAnew("n0");
            cluster.write("n0", 1, 6);
            cluster.client.sleep(SECOND);
            for (var id : cluster.ids)
                assertEquals(List.of(6, 7), Arrays.asList(cluster.read(id, 1), cluster.read(id, 2)), id);
        });
    }

    /** An earlier life may have written more often than a clock's milliseconds pass. */
    @ParameterizedTest
    @ValueSource(strings = {"6b-hardened", "6c-hardened"})
    void ofTransactionsWritesWhatCountsAfterAnyNumberOfWrites(String stage) throws SourceProblem {
        var cluster = cluster(stage);
        cluster.lab.run(() -> {
            cluster.beginAll();
            for (int value = 1; value <= 5_000; value++) {
                int written = value;
                cluster.client.go(() -> cluster.write("n0", 1, written));
            }
            cluster.client.sleep(SECOND);
            cluster.beginAnew("n0");
            cluster.write("n0", 1, 5_001);
            cluster.client.sleep(SECOND);
            for (var id : cluster.ids) assertEquals(5_001, cluster.read(id, 1), id);
        });
    }

    @Test
    void ofLogsGoesOnBehindWhatItToldInItsEarlierLife() throws SourceProblem {
        var cluster = cluster("5c-hardened");
        cluster.lab.run(() -> {
            cluster.beginAll();
            cluster.client.sleep(Duration.ofSeconds(3)); // the first could not ask those that did not run yet
            var log = new ArrayList<List<Long>>();
            for (int msg = 1; msg <= 5; msg++) log.add(List.of(cluster.send("n0", msg), (long) msg));
            cluster.commit("n0", log.get(3).getFirst());
            cluster.client.sleep(SECOND);
            cluster.beginAnew("n0");
            log.add(List.of(cluster.send("n0", 6), 6L));
            assertEquals(log.get(3).getFirst(), cluster.committed("n0"));
            cluster.client.sleep(SECOND);
            for (var id : cluster.ids) assertEquals(log, cluster.poll(id, 0), id);
        });
    }

    /** What an earlier life told arrives when the new one has asked what is known of it, and promises more than that knows. */
    @ParameterizedTest
    @ValueSource(ints = {400, 500, 600, 700, 800, 900, 1000, 1100})
    void ofLogsIsHeardThoughAnAnswerOfItsEarlierLifeIsLate(int lifeMillis) throws SourceProblem {
        var cluster = cluster("5c-hardened");
        cluster.lab.run(() -> {
            cluster.beginAll();
            cluster.client.sleep(Duration.ofSeconds(3));
            var spike = Cluster.spike(300);
            cluster.lab.world.begin(spike);
            for (int millis = 0; millis < lifeMillis; millis += 5) {
                cluster.send("n0", millis);
                cluster.client.sleep(Duration.ofMillis(3));
            }
            cluster.lab.world.end(spike);
            cluster.beginAnew("n0");
            var sent = new ArrayList<List<Long>>();
            for (int msg = 10_000; msg < 10_100; msg++) {
                sent.add(List.of(cluster.send("n0", msg), (long) msg));
                cluster.client.sleep(Duration.ofMillis(10));
            }
            cluster.client.sleep(SECOND);
            for (var id : cluster.ids) assertEquals(Set.of(), without(sent, cluster.poll(id, 0)), id);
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
    void ofLogsLosesNothingWhenAllDoSoOneAfterTheOther(String answer) throws SourceProblem {
        var cluster = cluster(answer);
        cluster.lab.run(() -> {
            cluster.beginAll();
            cluster.client.sleep(Duration.ofSeconds(3));
            var sent = new ArrayList<List<Long>>();
            for (int msg = 0; msg < 100; msg++) sent.add(List.of(cluster.send("n2", msg), (long) msg));
            cluster.client.sleep(SECOND);
            for (var id : cluster.ids) {
                cluster.beginAnew(id);
                assertEquals(sent, cluster.poll(id, 0), id);
            }
        });
    }

    /** One is down, and what was acknowledged without it is nowhere but in the memories of those that now end. */
    @ParameterizedTest
    @CsvSource({"n0, n1, n2", "n0, n2, n1", "n1, n0, n2", "n1, n2, n0", "n2, n0, n1", "n2, n1, n0"})
    void ofLogsLosesNothingThatAMajorityHad(String down, String first, String second) throws SourceProblem {
        var cluster = cluster(MAJORITY);
        cluster.lab.run(() -> {
            cluster.beginAll();
            cluster.client.sleep(SECOND);
            cluster.lab.world.remove(down);
            var sent = new ArrayList<List<Long>>();
            for (int msg = 0; msg < 100; msg++)
                sent.add(List.of(cluster.send(msg % 2 == 0 ? first : second, msg), (long) msg));
            for (var id : List.of(first, second)) {
                cluster.beginAnew(id);
                cluster.client.sleep(SECOND);
            }
            cluster.begin(down);
            for (int msg = 100; msg < 200; msg++)
                sent.add(List.of(cluster.send(cluster.ids.get(msg % 3), msg), (long) msg));
            cluster.client.sleep(SECOND);
            for (var id : cluster.ids) assertEquals(sent, cluster.poll(id, 0), id);
        });
    }

    @Test
    void ofLogsLosesNoCommitThatAMajorityHad() throws SourceProblem {
        var cluster = cluster(MAJORITY);
        cluster.lab.run(() -> {
            cluster.beginAll();
            long offset = cluster.send("n0", 1);
            cluster.commit("n0", offset);
            cluster.beginAnew("n0");
            cluster.client.sleep(SECOND);
            for (var id : cluster.ids) assertEquals(offset, cluster.committed(id), id);
        });
    }

    @Test
    void ofLogsHasShownNoCommitThatItAloneHad() throws SourceProblem {
        var cluster = cluster(MAJORITY);
        cluster.lab.run(() -> {
            cluster.beginAll();
            long first = cluster.send("n1", 1);
            long second = cluster.send("n1", 2);
            cluster.commit("n1", first);
            cluster.lab.world.begin(new Act(Fault.PARTITION, 0, Cut.off("n1", cluster.ids)));
            assertThrows(RpcError.class, () -> cluster.commit("n1", second));
            assertEquals(first, cluster.committed("n1"));
        });
    }

    @Test
    void ofLogsLeavesInTheStoreWhatAnEarlierLifeWrote() throws SourceProblem {
        var cluster = cluster("5c-leader-batches");
        cluster.lab.run(() -> {
            cluster.beginAll();
            var store = new Kv<>(cluster.client, Kv.LIN, JsonNode.class);
            for (int life = 0; life < 2; life++) {
                cluster.send("n0", life);
                cluster.beginAnew("n2"); // the leader
            }
            for (int life = 0; life < 2; life++) {
                var batch = store.read("batch 0 of life " + life + " of n2").orElseThrow();
                assertEquals(life, batch.get(0).get("msg").intValue());
            }
        });
    }

    /** Nobody has the time to fetch what a life takes that ends at once; the first of all may be lost so. */
    @ParameterizedTest
    @ValueSource(ints = {1, 2_000})
    void ofLogsGivesNoOffsetAgainThatAnyLifeGave(int messages) throws SourceProblem {
        var cluster = cluster("5c-hardened");
        cluster.lab.run(() -> {
            cluster.beginAll();
            cluster.client.sleep(Duration.ofSeconds(3));
            long last = 0;
            for (int life = 0; life < 3; life++) {
                for (int msg = 0; msg < messages; msg++) {
                    long offset = cluster.send("n0", msg);
                    assertTrue(offset > last, offset + " after " + last);
                    last = offset;
                }
                cluster.beginAnew("n0");
            }
        });
    }

    /** Not every node has had as many lives, and one that is cut off soon hears little of the others'. */
    @ParameterizedTest
    @ValueSource(ints = {580, 600, 620, 640})
    void ofLogsGivesNoOffsetAgainWhenAllMemoriesAreLost(int cutAfterMillis) throws SourceProblem {
        var cluster = cluster("5c-hardened");
        cluster.lab.run(() -> {
            cluster.beginAll();
            cluster.client.sleep(SECOND);
            cluster.beginAnew("n2");
            cluster.client.sleep(SECOND);
            var given = new LinkedHashSet<Long>();
            for (int msg = 0; msg < 50; msg++) given.add(cluster.send("n0", msg));
            cluster.ids.forEach(cluster.lab.world::remove);
            cluster.beginAll();
            cluster.client.sleep(Duration.ofMillis(cutAfterMillis));
            cluster.lab.world.begin(new Act(Fault.PARTITION, 0, Cut.off("n0", cluster.ids)));
            for (int msg = 50; msg < 100; msg++) given.add(cluster.send("n0", msg));
            assertEquals(100, given.size());
        });
    }

    /** One that begins asks another, whose answer is slow; that one ends, and its next life has less to tell. */
    @ParameterizedTest
    @ValueSource(ints = {150, 160, 170, 180, 190, 200, 210, 220})
    void ofLogsBelievesNoEndedLifeWhenItBeginsEither(int afterMillis) throws SourceProblem {
        var cluster = cluster("5c-hardened");
        cluster.lab.run(() -> {
            cluster.beginAll();
            cluster.client.sleep(SECOND);
            for (int msg = 0; msg < 5; msg++) cluster.send("n0", msg);
            cluster.client.sleep(SECOND);
            cluster.lab.world.remove("n2");
            cluster.beginAnew("n1");
            cluster.client.sleep(Duration.ofMillis(afterMillis));
            var spike = Cluster.spike(900);
            cluster.lab.world.begin(spike);
            cluster.client.sleep(Duration.ofMillis(30));
            cluster.lab.world.end(spike);
            cluster.beginAnew("n0");
            cluster.begin("n2");
            cluster.client.sleep(Duration.ofSeconds(5));
            assertEquals(cluster.poll("n0", 0), cluster.poll("n1", 0));
        });
    }

    /** A question that is asked again, since its answer was slow, is not another life. */
    @Test
    void ofLogsCountsNoLifeTwice() throws SourceProblem {
        var cluster = cluster("5c-hardened");
        cluster.lab.run(() -> {
            var spike = Cluster.spike(3_000);
            cluster.lab.world.begin(spike);
            for (var id : cluster.ids) cluster.client.go(() -> cluster.begin(id));
            cluster.client.sleep(Duration.ofSeconds(30));
            cluster.lab.world.end(spike);
            cluster.client.sleep(Duration.ofSeconds(10));
            for (int msg = 1; msg <= 5; msg++) {
                long offset = cluster.send("n0", msg);
                assertTrue(offset < 1_000, "offset " + offset);
            }
        });
    }

    @Test
    void ofLogsTellsWhatFillsAMessageToTheLast() throws SourceProblem {
        var cluster = cluster("5c-hardened");
        cluster.lab.run(() -> {
            cluster.beginAll();
            cluster.client.sleep(Duration.ofSeconds(3));
            for (int msg = 0; msg < 10_000; msg++) { // as many as a node tells at once, all between two questions
                int sent = msg;
                cluster.client.go(() -> cluster.send("n0", sent));
            }
            cluster.client.sleep(Duration.ofSeconds(3));
            for (var id : cluster.ids) assertEquals(1_000, cluster.poll(id, 0).size(), id); // the first page
        });
    }
}
