package claims;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import node.Node;
import sim.Cluster;

/** What chapter 5c says about its caches, and the lines that the solution needs. */
final class CachedLogClaimsTest extends LogExperiments {
    private static final String PAGE = "challenges/5c.adoc";
    private static final String SOLUTION = "challenges/5c.java";
    private static final String STARTER = "challenges/exercises/5c-log.java";
    private static final Duration A_MOMENT = Duration.ofMillis(100);

    @Claim(page = PAGE, says = "5c-log.java` reports as `unseen`")
    void theStarterMissesMessages() {
        check(STARTER, "").failsWith("unseen");
    }

    @Claim(page = PAGE, says = "its consumers never see 702, or any later message")
    void aCachedFreeSlotEndsTheLog() throws Exception {
        assertEquals(List.of(), pollAgainAfterTwoSends(start(2, copyOf(STARTER))));
        assertEquals(List.of(702L, 703L), pollAgainAfterTwoSends(start(2, "5c-cached")));
    }

    private static List<Long> pollAgainAfterTwoSends(Cluster<Node> cluster) {
        send(cluster, "n0", 701);
        assertEquals(List.of(), poll(cluster, "n1", 1));
        send(cluster, "n0", 702);
        send(cluster, "n1", 703);
        cluster.runFor(A_WHILE);
        return poll(cluster, "n1", 1);
    }

    @Claim(page = PAGE, says = "its poll would miss an acknowledged message")
    void announcementsCannotReplaceTheRefresh() throws Exception {
        var trusting = copyOf(SOLUTION).replacing("            refresh();\n        } else", "} else");
        assertEquals(List.of(), pollAfterALostAnnouncement(start(2, trusting)));
        assertEquals(List.of(7L), pollAfterALostAnnouncement(start(2, "5c")));
    }

    private static List<Long> pollAfterALostAnnouncement(Cluster<Node> cluster) {
        cluster.network().drop(ofType("claimed"));
        send(cluster, "n0", 7);
        return poll(cluster, "n1", 0);
    }

    @Claim(page = PAGE, says = "n1's next claim is refused, and it must read the slot too: four messages")
    void anAnnouncementSavesTwoRequests() throws Exception {
        var silent = copyOf(SOLUTION).replacing("announce(round.slot, claim);", "");
        assertEquals(3, requestsOfASendAfterThePeers(start(2, silent)));
        assertEquals(1, requestsOfASendAfterThePeers(start(2, "5c")));
    }

    private static int requestsOfASendAfterThePeers(Cluster<Node> cluster) {
        send(cluster, "n0", 7);
        cluster.runFor(A_MOMENT);
        return sentDuring(cluster, LogExperiments::isToStore, () -> send(cluster, "n1", 8))
                .size();
    }

    @Claim(page = PAGE, says = "A poll that joined a call already under way could miss a send")
    void aLaterPollOpensANewRound() throws Exception {
        var joinsLate = copyOf(SOLUTION)
                .replacing("openRound = null;", "")
                .replacing("round.isDone = true;", "round.isDone = true; openRound = null;");
        assertEquals(List.of(), pollDuringASlowRefresh(start(2, joinsLate)));
        assertEquals(List.of(7L), pollDuringASlowRefresh(start(2, "5c")));
    }

    private static List<Long> pollDuringASlowRefresh(Cluster<Node> cluster) {
        cluster.network().isolate("n0");
        cluster.network().delay(sent -> sent.isBetweenServers() && sent.dest().equals("n1"), A_MOMENT.multipliedBy(5));
        cluster.client("n1").send(new Poll(Map.of(KEY, 0L)));
        cluster.runFor(A_MOMENT);
        send(cluster, "n0", 7);
        return poll(cluster, "n1", 0);
    }

    @Claim(page = PAGE, says = "the loser's clients never get a reply")
    void withoutSkippingANodeStarves() {
        assertFalse(servesBesideABusyNode(start(2, "5c-rounds")));
        assertTrue(servesBesideABusyNode(start(2, "5c")));
    }

    /** n0 sends without a pause, and is closer to the store than n1. */
    private static boolean servesBesideABusyNode(Cluster<Node> cluster) {
        cluster.network().delay(sent -> isToStore(sent) && sent.src().equals("n1"), Duration.ofMillis(50));
        var reply = cluster.client("n1").send(new Send(KEY, 7));
        while (cluster.elapsed().compareTo(A_WHILE) < 0) {
            send(cluster, "n0", 8);
        }
        return reply.isDone();
    }

    @Claim(page = PAGE, says = "But polls can now lag by about 100 ms")
    void rememberingAFreeSlotAddsOnlyLag() throws Exception {
        var remembering = copyOf(SOLUTION)
                .replacing("private long nextSlot;", "private long nextSlot; long freeUntil;")
                .replacing("awaitEnd(joinRound());\n        var pages", """
                    if (now().toEpochMilli() >= freeUntil) {
                        awaitEnd(joinRound());
                        freeUntil = now().toEpochMilli() + 100;
                    }
                    var pages\
                    """);
        var cluster = start(2, remembering);
        poll(cluster, "n1", 0);
        assertEquals(List.of(), pollAfterALostAnnouncement(cluster));
        cluster.runFor(A_MOMENT);
        assertEquals(List.of(7L), poll(cluster, "n1", 0));
    }
}
