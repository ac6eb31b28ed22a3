package jobs;

import static java.time.Duration.ofSeconds;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Instant;
import java.util.ArrayDeque;
import java.util.HashMap;
import junit.SimulationTest;
import org.junit.jupiter.api.Test;
import raft.ServiceNode;
import sim.Cluster;
import sim.Load;
import sim.Simulator;
import sim.fault.Fault;
import sim.fault.RandomFaults;

class JobQueueTest {
    @Test
    void handsOutAnUnfinishedJobAgain() {
        var queue = new JobQueue();
        Instant start = Instant.EPOCH;
        queue.call(new JobQueue.Add("bake"), start);
        queue.call(new JobQueue.Take(), start);

        assertTrue(queue.call(new JobQueue.Take(), start.plusSeconds(29)).job().isEmpty());
        assertTrue(queue.call(new JobQueue.Take(), start.plusSeconds(30)).job().isPresent());
    }

    @SimulationTest(seeds = 5)
    void noTwoWorkersHoldAJobAtOnce(Simulator simulator) {
        Cluster<ServiceNode> cluster = simulator.cluster(3, () -> new ServiceNode(new JobQueue()));
        cluster.inject(RandomFaults.of(Fault.CRASH, Fault.PARTITION, Fault.LOSS), ofSeconds(60));
        var held = new ArrayDeque<Long>();
        var deadlines = new HashMap<Long, Instant>();

        Load load = cluster.startLoad(30, number -> switch (number % 3) {
            case 0 -> new JobQueue.Add("job " + number);
            case 1 -> new JobQueue.Take();
            default -> held.isEmpty() ? new JobQueue.Take() : new JobQueue.Finish(held.remove());
        });
        load.onReply(
                JobQueue.Take.class,
                (_, reply) -> reply.job().ifPresent(job -> {
                    Instant earlier = deadlines.put(job.id(), job.hiddenUntil());
                    assertTrue(earlier == null || !job.hiddenUntil().isBefore(earlier.plusSeconds(30)));
                    held.add(job.id());
                }));
        cluster.runFor(ofSeconds(70));
        load.stop();

        assertTrue(deadlines.size() > 100);
    }
}
