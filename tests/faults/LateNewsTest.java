package faults;

import static org.junit.jupiter.api.Assertions.assertEquals;

import bench.source.SourceProblem;
import bench.world.faults.Act;
import bench.world.faults.Cut;
import bench.world.faults.Fault;
import java.time.Duration;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * A node tells the others what a client told it, and ends. Its next life asks them what there is, and some hear of it only then.
 * What one node has in the end, all have.
 */
final class LateNewsTest {
    @ParameterizedTest
    @CsvSource({"3c-hardened, 10", "3d-hardened, 10", "3e-hardened, 1210", "6b-hardened, 210", "6c-hardened, 210"})
    void arrivesWhenTheNextLifeHasAsked(String stage, int toldAfterMillis) throws SourceProblem {
        var cluster = new Cluster(stage, "--node-count 3 --latency 10", 1);
        cluster.lab.run(() -> {
            cluster.beginAll();
            cluster.client.sleep(Duration.ofSeconds(5));
            var spike = Cluster.spike(900);
            cluster.lab.world.begin(spike);
            cluster.tell("n1", 7);
            cluster.client.sleep(Duration.ofMillis(toldAfterMillis));
            cluster.lab.world.end(spike);
            cluster.lab.world.remove("n1");
            cluster.client.sleep(Duration.ofMillis(300));
            cluster.begin("n1");
            cluster.client.sleep(Duration.ofSeconds(30));
            for (var id : cluster.ids) assertEquals(Set.of(7), cluster.told(id, 7), id);
        });
    }

    /** What an ended life had is no sign of what the next one has, also where it is an answer that comes so late. */
    @ParameterizedTest
    @ValueSource(strings = {"3c-hardened", "3d-hardened", "3e-hardened"})
    void mayBeAnAnswer(String stage) throws SourceProblem {
        var cluster = new Cluster(stage, "--node-count 3 --latency 10", 1);
        var client = cluster.client;
        cluster.lab.run(() -> {
            cluster.beginAll();
            client.sleep(Duration.ofSeconds(5));
            cluster.tell("n1", 6);
            lateFor(cluster, 5, 10); // the others' answers: n1 waits for them, and keeps the next value to itself
            cluster.tell("n1", 7);
            cluster.tell("n0", 8);
            lateFor(cluster, 5, 10); // n1's answer to that, which brings it
            cluster.lab.world.remove("n1");
            client.sleep(Duration.ofMillis(100));
            cluster.begin("n1");
            client.sleep(Duration.ofSeconds(30));
            var values = cluster.told("n0", 8);
            for (var id : cluster.ids) assertEquals(values, cluster.told(id, 8), id);
        });
    }

    /** After so long, messages that set out are half a second late for a while. */
    private static void lateFor(Cluster cluster, int afterMillis, int millis) {
        var spike = Cluster.spike(500);
        cluster.client.sleep(Duration.ofMillis(afterMillis));
        cluster.lab.world.begin(spike);
        cluster.client.sleep(Duration.ofMillis(millis));
        cluster.lab.world.end(spike);
    }

    /** Nodes end and begin anew while links are cut and messages late, several at a time. */
    @ParameterizedTest
    @CsvSource({
        "3c-hardened, 1",
        "3c-hardened, 2",
        "3d-hardened, 1",
        "3d-hardened, 2",
        "3e-hardened, 1",
        "3e-hardened, 2",
        "6b-hardened, 1",
        "6b-hardened, 2",
        "6c-hardened, 1",
        "6c-hardened, 2"
    })
    void leavesAllWithTheSame(String stage, int seed) throws SourceProblem {
        var random = new Random(seed);
        var cluster = new Cluster(stage, "--node-count 4 --latency 30 --latency-dist exponential", seed);
        var client = cluster.client;
        cluster.lab.run(() -> {
            cluster.beginAll();
            int last = 0;
            for (int round = 0; round < 40; round++) {
                var act = random.nextBoolean()
                        ? new Act(Fault.PARTITION, 0, Cut.realPartition(cluster.ids, random))
                        : Cluster.spike(random.nextInt(900));
                cluster.lab.world.begin(act);
                for (var id : cluster.ids) cluster.tell(id, ++last);
                client.sleep(Duration.ofMillis(random.nextInt(1_500)));
                cluster.lab.world.end(act);
                cluster.beginAnew(cluster.ids.get(random.nextInt(cluster.ids.size())));
            }
            client.sleep(Duration.ofMinutes(1));
            var values = cluster.told("n0", last);
            for (var id : cluster.ids) assertEquals(values, cluster.told(id, last), id);
        });
    }
}
