package kernel;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.Collections;
import java.util.Set;
import node.Parallel;
import node.Request;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Nodes that forward a request in a loop are stopped early, and nodes that only look similar are not. */
@Tag("long")
class ForwardingLoopTest {
    private static final Duration TIMEOUT = Duration.ofSeconds(20);

    record Forward(int hopsLeft) implements Request<ForwardOk> {}

    record ForwardOk() {}

    private static final class Forwarder extends Lab.Member {
        Forwarder(String peer) {
            on(Forward.class, request -> {
                int hopsLeft = request.hopsLeft() - 1;
                return hopsLeft == 0 ? new ForwardOk() : rpc(peer, new Forward(hopsLeft), TIMEOUT);
            });
        }
    }

    /** At this rate, the limit on messages is over 400,000 per node. */
    private final Lab lab = new Lab("--node-count 2 --rate 1000 --time-limit 20", 1);

    private final Forwarder n0 = lab.settle("n0", new Forwarder("n1"));
    private final Forwarder n1 = lab.settle("n1", new Forwarder("n0"));

    @Test
    void endlessLoopIsStoppedLongBeforeTheLimitOnMessages() {
        lab.run(() -> n0.rpc("n1", new Forward(Integer.MAX_VALUE), TIMEOUT));

        String failure = lab.world.failures().iterator().next();
        assertTrue(failure.contains("floods the network, probably by forwarding requests in a loop"), failure);
        assertTrue(lab.world.isRunaway(failure));
        assertTrue(lab.world.network().traffic().all() < 30_000, failure);
    }

    @Test
    void briefLoopIsTolerated() {
        lab.run(() -> {
            n0.sleep(Duration.ofSeconds(10));
            sendAtOnce(100, 240);
        });

        assertEquals(Set.of(), lab.world.failures());
        assertEquals(2 * 100 * 240, lab.world.network().traffic().all());
    }

    @Test
    void requestsThatWereAnsweredDoNotCount() {
        lab.run(() -> {
            for (int round = 0; round < 12; round++) {
                sendAtOnce(1_000, 2);
                n1.sleep(Duration.ofSeconds(1));
            }
        });

        assertEquals(Set.of(), lab.world.failures());
        assertEquals(2 * 12 * 1_000 * 2, lab.world.network().traffic().all());
    }

    private void sendAtOnce(int requests, int hops) {
        Parallel.forEach(n0, Collections.nCopies(requests, new Forward(hops)), each -> n0.rpc("n1", each, TIMEOUT));
    }
}
