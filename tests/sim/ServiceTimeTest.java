package sim;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import kv.Kv;
import node.Node;
import node.Request;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

/** With a service time, each node and each store of a cluster has its own queue. */
class ServiceTimeTest {
    private static final Duration SERVICE_TIME = ofMillis(100);

    record Ping() implements Request<Pong> {}

    record Fetch() implements Request<Pong> {}

    record Pong() {}

    static final class PingNode extends Node {
        PingNode() {
            var store = new Kv<>(this, Kv.LIN, Long.class);
            on(Ping.class, _ -> new Pong());
            on(Fetch.class, _ -> {
                store.read("key");
                return new Pong();
            });
        }
    }

    @AutoClose
    private final Simulator simulator = new Simulator(1).serviceTime(SERVICE_TIME);

    /** Sends the requests at once, to the nodes in turn, and returns how many service times the last reply takes. */
    private static <M extends Record & Request<Pong>> long turnsFor(Cluster<PingNode> cluster, int count, M request) {
        Duration start = cluster.elapsed();
        List<PendingReply<Pong>> replies = IntStream.range(0, count)
                .mapToObj(
                        i -> cluster.client("n" + i % cluster.nodeIds().size()).send(request))
                .toList();
        replies.forEach(PendingReply::await);
        return cluster.elapsed().minus(start).dividedBy(SERVICE_TIME);
    }

    @Test
    void eachNodeHandlesOneMessageAtATime() {
        assertEquals(6, turnsFor(simulator.cluster(1, PingNode::new), 6, new Ping()));
        assertEquals(2, turnsFor(simulator.cluster(3, PingNode::new), 6, new Ping()));
    }

    @Test
    void theNodesQueueAtTheStore() {
        // One turn for the requests, six at the store, and one for its last reply.
        assertEquals(8, turnsFor(simulator.cluster(6, PingNode::new), 6, new Fetch()));
    }

    @Test
    void aCrashEmptiesTheQueue() {
        Cluster<PingNode> cluster = simulator.cluster(1, PingNode::new);
        IntStream.range(0, 40).forEach(_ -> cluster.client("n0").send(new Ping()));
        cluster.runFor(SERVICE_TIME);

        cluster.crash("n0");
        cluster.restart("n0");

        assertEquals(1, turnsFor(cluster, 1, new Ping()));
        assertTrue(cluster.elapsed().compareTo(ofSeconds(1)) < 0);
    }

    @Test
    void anAbsurdTimeIsRefused() {
        assertThrows(IllegalArgumentException.class, () -> simulator.serviceTime(ofMillis(-1)));
        assertThrows(IllegalArgumentException.class, () -> simulator.serviceTime(ofSeconds(2)));
    }
}
