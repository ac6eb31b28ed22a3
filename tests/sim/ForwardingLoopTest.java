package sim;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.Collections;
import java.util.List;
import node.Node;
import node.Parallel;
import node.Request;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import sim.engine.Incidents;
import sim.runtime.NodeEnded;
import testing.FullRun;

/** Nodes that forward a request in a loop are stopped early, and nodes that only look similar are not. */
@Tag("long")
class ForwardingLoopTest {
    private static final Duration TIMEOUT = Duration.ofSeconds(20);

    record Forward(int hopsLeft) implements Request<ForwardOk> {}

    record ForwardOk() {}

    private static final class Forwarder extends Node {
        Forwarder(String peer) {
            on(Forward.class, request -> {
                int hopsLeft = request.hopsLeft() - 1;
                return hopsLeft == 0 ? new ForwardOk() : rpc(peer, new Forward(hopsLeft), TIMEOUT);
            });
        }
    }

    @AutoClose
    private final Simulator simulator = new Simulator(1);

    private final Cluster<Forwarder> cluster =
            simulator.clusterOf(List.of("n0", "n1"), id -> new Forwarder(id.equals("n0") ? "n1" : "n0"));
    private final Forwarder n0 = cluster.node("n0");
    private final Forwarder n1 = cluster.node("n1");

    @Test
    void endlessLoopIsStoppedLongBeforeTheLimitOnMessages() {
        assertThrows(
                SimulationFailure.class,
                () -> cluster.execute(() -> n0.rpc("n1", new Forward(Integer.MAX_VALUE), TIMEOUT)));

        Incidents.Failure failure = cluster.engine().incidents().failures().getFirst();
        String text = failure.text();
        assertTrue(text.contains("floods the network, probably by forwarding requests in a loop"), text);
        assertEquals(NodeEnded.Reason.FLOOD, failure.reason());
        assertTrue(cluster.engine().network().traffic().all() < 30_000, text);
    }

    @Test
    @FullRun
    void briefLoopIsTolerated() {
        cluster.execute(() -> {
            n0.sleep(Duration.ofSeconds(10));
            sendAtOnce(100, 240);
        });

        assertEquals(List.of(), cluster.engine().incidents().failures());
        assertEquals(2 * 100 * 240, cluster.engine().network().traffic().servers());
    }

    @Test
    void requestsThatWereAnsweredDoNotCount() {
        cluster.execute(() -> {
            for (int round = 0; round < 12; round++) {
                sendAtOnce(1_000, 2);
                n1.sleep(Duration.ofSeconds(1));
            }
        });

        assertEquals(List.of(), cluster.engine().incidents().failures());
        assertEquals(2 * 12 * 1_000 * 2, cluster.engine().network().traffic().servers());
    }

    private void sendAtOnce(int requests, int hops) {
        Parallel.forEach(n0, Collections.nCopies(requests, new Forward(hops)), each -> n0.rpc("n1", each, TIMEOUT));
    }
}
