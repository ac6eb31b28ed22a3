package faults;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.time.Duration;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import sim.SentMessage;
import sim.Simulator;
import sim.engine.Latency;
import sim.fault.Act;
import sim.fault.Cut;
import sim.fault.Effect;
import sim.fault.Fault;

/**
 * A node tells the others what a client told it, and ends. Its next life asks them what there is, and some hear of it only then.
 * What one node has in the end, all have.
 */
final class LateNewsTest extends ScriptedCluster {
    @ParameterizedTest
    @CsvSource({"3c-hardened, 10", "3d-hardened, 10", "3e-hardened, 1210", "6b-hardened, 210", "6c-hardened, 210"})
    void arrivesWhenTheNextLifeHasAsked(String stage, int toldAfterMillis) {
        play(stage, 3, Duration.ofMillis(10), () -> {
            cluster.runFor(Duration.ofSeconds(5));
            var spike = cluster.network().delay(SentMessage::isBetweenServers, Duration.ofMillis(900));
            client.store("n1", 7);
            cluster.runFor(Duration.ofMillis(toldAfterMillis));
            spike.cancel();
            cluster.crash("n1");
            cluster.runFor(Duration.ofMillis(300));
            cluster.restart("n1");
            cluster.runFor(Duration.ofSeconds(30));
            for (var id : cluster.nodeIds()) assertEquals(Set.of(7), client.stored(id, 7), id);
        });
    }

    /** What an ended life had is no sign of what the next one has, also where it is an answer that comes so late. */
    @ParameterizedTest
    @ValueSource(strings = {"3c-hardened", "3d-hardened", "3e-hardened"})
    void mayBeAnAnswer(String stage) {
        play(stage, 3, Duration.ofMillis(10), () -> {
            cluster.runFor(Duration.ofSeconds(5));
            client.store("n1", 6);
            lateFor(5, 10); // the others' answers: n1 waits for them, and keeps the next value to itself
            client.store("n1", 7);
            client.store("n0", 8);
            lateFor(5, 10); // n1's answer to that, which brings it
            cluster.crash("n1");
            cluster.runFor(Duration.ofMillis(100));
            cluster.restart("n1");
            cluster.runFor(Duration.ofSeconds(30));
            var values = client.stored("n0", 8);
            for (var id : cluster.nodeIds()) assertEquals(values, client.stored(id, 8), id);
        });
    }

    /** After so long, messages that set out are half a second late for a while. */
    private void lateFor(int afterMillis, int millis) {
        cluster.runFor(Duration.ofMillis(afterMillis));
        var spike = cluster.network().delay(SentMessage::isBetweenServers, Duration.ofMillis(500));
        cluster.runFor(Duration.ofMillis(millis));
        spike.cancel();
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
    void leavesAllWithTheSame(String stage, int seed) {
        var random = new Random(seed);
        simulator = new Simulator(seed).latency(new Latency(30, Latency.Distribution.EXPONENTIAL));
        play(stage, 4, () -> {
            int last = 0;
            for (int round = 0; round < 40; round++) {
                var act = random.nextBoolean()
                        ? new Act(Fault.PARTITION, 0, Cut.realPartition(cluster.nodeIds(), random))
                        : new Act(Fault.SPIKE, 0, new Effect.Spike(random.nextInt(900) * 1_000_000L));
                cluster.engine().faults().begin(act);
                for (var id : cluster.nodeIds()) client.store(id, ++last);
                cluster.runFor(Duration.ofMillis(random.nextInt(1_500)));
                cluster.engine().faults().end(act);
                cluster.restart(
                        cluster.nodeIds().get(random.nextInt(cluster.nodeIds().size())));
            }
            cluster.runFor(Duration.ofMinutes(1));
            var values = client.stored("n0", last);
            for (var id : cluster.nodeIds()) assertEquals(values, client.stored(id, last), id);
        });
    }
}
