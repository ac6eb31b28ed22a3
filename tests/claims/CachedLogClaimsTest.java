package claims;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import node.Node;
import sim.Cluster;
import sim.SentMessage;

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
    void theWriterMustRefreshToo() throws Exception {
        var trusting = copyOf(SOLUTION).replacing("batches) {\n        refresh();", "batches) {");
        assertEquals(List.of(7L), pollAtAReplacedWriter(start(2, trusting)));
        assertEquals(List.of(7L, 8L), pollAtAReplacedWriter(start(2, "5c")));
    }

    private static List<Long> pollAtAReplacedWriter(Cluster<Node> cluster) {
        makeN0TheWriter(cluster);
        cluster.network().isolate("n0");
        send(cluster, "n1", 8);
        return poll(cluster, "n0", 0);
    }

    private static void makeN0TheWriter(Cluster<Node> cluster) {
        send(cluster, "n0", 7);
        cluster.runFor(A_MOMENT);
    }

    @Claim(page = PAGE, says = "n1's next claim is refused, and it must refresh before it tries again")
    void anAnnouncementSavesARefusalAndARefresh() {
        assertTrue(requestsOfASendAfterThePeers(start(2, "5c-one-sequence")) >= 4);
        assertEquals(1, requestsOfASendAfterThePeers(start(2, "5c-announced")));
    }

    private static int requestsOfASendAfterThePeers(Cluster<Node> cluster) {
        send(cluster, "n0", 7);
        cluster.runFor(A_MOMENT);
        return sentDuring(cluster, LogExperiments::isToStore, () -> send(cluster, "n1", 8))
                .size();
    }

    @Claim(page = PAGE, says = "A poll that joined a batch already under way could miss a send")
    void aLaterPollOpensANewRound() throws Exception {
        var joinsLate = copyOf(SOLUTION)
                .replacingAll("openRound = null;", "")
                .replacing("openRound == null ||", "openRound == null || isDone(openRound.batch()) ||");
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

    @Claim(page = PAGE, says = "whose clients would never get a reply")
    void withoutWideClaimsANodeStarves() throws Exception {
        var narrow = copyOf(SOLUTION).replacingAll("MAX_WIDTH = \\w+", "MAX_WIDTH = 1");
        assertFalse(servesBesideABusyNode(start(2, narrow)));
        assertTrue(servesBesideABusyNode(start(2, "5c")));
    }

    /** n0 sends without a pause, beyond a partition, and is closer to the store than n1. */
    private static boolean servesBesideABusyNode(Cluster<Node> cluster) {
        cluster.network().isolate("n0");
        cluster.network().delay(sent -> isToStore(sent) && sent.src().equals("n1"), Duration.ofMillis(50));
        var reply = cluster.client("n1").send(new Send(KEY, 7));
        while (cluster.elapsed().compareTo(A_WHILE) < 0) {
            send(cluster, "n0", 8);
        }
        return reply.isDone();
    }

    @Claim(page = PAGE, says = "n1 wins both, and its batches are stored twice")
    void onlySessionsApplyAWideClaimOnce() {
        assertEquals(List.of(7L, 8L, 9L, 9L), logAfterAWideClaim(start(2, "5c-no-sessions")));
        assertEquals(List.of(7L, 8L, 9L), logAfterAWideClaim(start(2, "5c")));
    }

    private static List<Long> logAfterAWideClaim(Cluster<Node> cluster) {
        crashAfterAnUnannouncedSlot(cluster);
        send(cluster, "n1", 9);
        return poll(cluster, "n1", 0);
    }

    /** Slots 0 and 1 hold 7 and 8. n1 knows only slot 0, so it will lose once, and then claim slots 2 and 3. */
    private static void crashAfterAnUnannouncedSlot(Cluster<Node> cluster) {
        makeN0TheWriter(cluster);
        cluster.network().drop(ofType("claimed"));
        send(cluster, "n0", 8);
        cluster.crash("n0");
    }

    @Claim(page = PAGE, says = "and then every node applies both in order")
    void aSlotBeyondAFreeOneWaitsForIt() {
        var cluster = start(2, "5c");
        crashAfterAnUnannouncedSlot(cluster);
        var loss = cluster.network().drop(sent -> ofType("cas").test(sent) && isFor("slot 2", sent));
        var reply = cluster.client("n1").send(new Send(KEY, 9));
        cluster.runFor(A_MOMENT.multipliedBy(5));
        assertFalse(reply.isDone());
        cluster.crash("n1");
        loss.cancel();
        cluster.restart("n0");

        assertEquals(List.of(7L, 8L), poll(cluster, "n0", 0));
        assertEquals(2, send(cluster, "n0", 10));
        assertEquals(List.of(7L, 8L, 10L, 9L), poll(cluster, "n0", 0));
    }

    private static boolean isFor(String key, SentMessage sent) {
        return sent.message().body().get("key").asString().equals(key);
    }

    @Claim(page = PAGE, says = "If none of them writes, it only refreshes")
    void pollsTakeNoSlot() {
        var cluster = start(2, "5c");
        makeN0TheWriter(cluster);
        var messages = sentDuring(
                cluster, sent -> isToStore(sent) || ofType("refreshed").test(sent), () -> {
                    assertEquals(List.of(7L), poll(cluster, "n1", 0));
                });
        assertEquals(
                List.of("read", "refreshed"),
                messages.stream().map(SentMessage::type).toList());
    }
}
