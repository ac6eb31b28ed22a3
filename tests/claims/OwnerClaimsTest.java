package claims;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import java.util.List;
import java.util.Map;
import node.Node;
import sim.Cluster;

/** What the page on owners says about them. */
final class OwnerClaimsTest extends LogExperiments {
    private static final String PAGE = "challenges/5c-owners.adoc";

    @Claim(page = PAGE, says = "each send still transfers the whole log, and now fails while the owner is down")
    void aStoredListOutlivesItsOwnerButNeedsItForSends() {
        var cluster = start(2, "5c-owner-list");
        send(cluster, "n1", 7);
        cluster.crash("n0");
        failedSend(cluster, "n1");
        assertEquals(List.of(7L), poll(cluster, "n1", 0));
        cluster.restart("n0");
        assertEquals(1, send(cluster, "n1", 9));
        assertEquals(List.of(7L, 9L), poll(cluster, "n1", 0));
    }

    @Claim(page = PAGE, says = "would put the message into the log twice")
    void theRequestIdMakesAForwardIdempotent() throws Exception {
        var withoutIds = copyOf("challenges/variants/5c-owners.java")
                .replacing("!forwardedOffsets.containsKey(request.requestId())", "true");
        assertEquals(List.of(7L, 7L), afterADuplicatedForward(start(2, withoutIds)));
        assertEquals(List.of(7L), afterADuplicatedForward(start(2, "5c-owners")));
    }

    private static List<Long> afterADuplicatedForward(Cluster<Node> cluster) {
        cluster.network().duplicate(ofType("forward"));
        send(cluster, "n1", 7);
        cluster.runFor(A_WHILE);
        return poll(cluster, "n0", 0);
    }

    @Claim(page = PAGE, says = "A _definite_ error promises that the operation did not happen, and we cannot")
    void aSendThatFailedCanBeInTheLog() {
        var cluster = start(2, "5c-owners");
        cluster.network().cut("n0", "n1");
        assertFalse(failedSend(cluster, "n1").isDefinite());
        assertEquals(List.of(0L), poll(cluster, "n0", 0));
    }

    @Claim(page = PAGE, says = "A crash destroys it, and a partition makes it unavailable from the other side")
    void aLogDependsOnItsOwner() {
        assertEquals(List.of(), afterAllCrash("5c-owners"));

        var cluster = start(2, "5c-owners");
        send(cluster, "n0", 7);
        cluster.client("n1").call(new Send("k2", 8));
        cluster.network().isolate("n0");
        failedSend(cluster, "n1");
        PollOk reply = cluster.client("n1").call(new Poll(Map.of(KEY, 0L, "k2", 0L)));
        assertEquals(Map.of("k2", List.of(List.of(0L, 8L))), reply.msgs());
    }
}
