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

/** What chapter 5c and "One writer" say about caches, and the lines that the solution needs. */
final class CachedLogClaimsTest extends LogExperiments {
    private static final String PAGE = "challenges/5c.adoc";
    private static final String WRITER_PAGE = "challenges/5c-writer.adoc";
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

    @Claim(page = WRITER_PAGE, says = "its poll would miss an acknowledged message")
    void theWriterMustCatchUpToo() throws Exception {
        var trusting = copyOf(SOLUTION).replacing("writes.isEmpty()) {\n            catchUp();", "writes.isEmpty()) {");
        assertEquals(List.of(7L), pollAtAReplacedWriter(start(2, trusting)));
        assertEquals(List.of(7L, 8L), pollAtAReplacedWriter(start(2, "5c")));
    }

    private static List<Long> pollAtAReplacedWriter(Cluster<Node> cluster) {
        send(cluster, "n0", 7);
        cluster.network().isolate("n0");
        send(cluster, "n1", 8);
        return poll(cluster, "n0", 0);
    }

    @Claim(page = PAGE, says = "A poll that joined a round already under way could miss a send")
    void aLaterPollOpensANewRound() throws Exception {
        var joinsLate = copyOf("challenges/variants/5c-rounds.java")
                .replacing("open = null;", "")
                .replacing("open == null)", "open == null || open.isDone)");
        assertEquals(List.of(), pollDuringASlowRead(start(2, joinsLate)));
        assertEquals(List.of(7L), pollDuringASlowRead(start(2, "5c-rounds")));
    }

    private static List<Long> pollDuringASlowRead(Cluster<Node> cluster) {
        cluster.network().delay(sent -> sent.isBetweenServers() && sent.dest().equals("n1"), A_MOMENT.multipliedBy(5));
        cluster.client("n1").send(new Poll(Map.of(KEY, 0L)));
        cluster.runFor(A_MOMENT);
        send(cluster, "n0", 7);
        return poll(cluster, "n1", 0);
    }

    @Claim(page = WRITER_PAGE, says = "n0 would _starve_ it")
    void withoutWideClaimsANodeStarves() throws Exception {
        var narrow = copyOf(SOLUTION).replacingAll("EXTRA_SLOT = \\w+", "EXTRA_SLOT = 1_000_000");
        assertFalse(servesBesideABusyNode(start(2, narrow)));
        assertFalse(servesBesideABusyNode(start(2, "5c-rounds")));
        assertTrue(servesBesideABusyNode(start(2, "5c")));
    }

    /** n0 sends without a pause, beyond a partition, and is closer to the store than n1. */
    private static boolean servesBesideABusyNode(Cluster<Node> cluster) {
        cluster.network().isolate("n0");
        cluster.network().delay(sent -> isToStore(sent) && sent.src().equals("n1"), Duration.ofMillis(20));
        var reply = cluster.client("n1").send(new Send(KEY, 7));
        while (cluster.elapsed().toMillis() < 4500) { // A client waits for five seconds.
            send(cluster, "n0", 8);
        }
        return reply.isDone();
    }

    @Claim(page = WRITER_PAGE, says = "A hand-over that timed out may have been stored all the same")
    void onlyTheIdAppendsARepeatedHandOverOnce() {
        assertEquals(List.of(7L, 7L), logAfterALostReply(start(2, "5c-no-ids")));
        assertEquals(List.of(7L), logAfterALostReply(start(2, "5c")));
    }

    private static List<Long> logAfterALostReply(Cluster<Node> cluster) {
        var loss = cluster.network().drop(ofType("hand_over_ok"));
        var reply = cluster.client("n1").send(new Send(KEY, 7));
        cluster.runFor(A_MOMENT);
        loss.cancel();
        reply.await();
        return poll(cluster, "n1", 0);
    }

    /** n1 loses slots 0 and 1, and then claims 2 and 3 at once. */
    @Claim(page = WRITER_PAGE, says = "The next claim takes slot 5, and the nodes then apply slot 6 like any other")
    void aSlotBeyondAFreeOneWaitsForIt() {
        var cluster = start(2, "5c");
        cluster.network().isolate("n0");
        sendMany(cluster, "n0", 2);
        var loss = cluster.network().drop(sent -> ofType("cas").test(sent) && isFor("slot 2", sent));
        var reply = cluster.client("n1").send(new Send(KEY, 9));
        cluster.runFor(Duration.ofSeconds(3)); // Long enough for n1 to become a writer too.
        assertFalse(reply.isDone());
        cluster.crash("n1");
        loss.cancel();

        assertEquals(List.of(0L, 1L), poll(cluster, "n0", 0));
        assertEquals(2, send(cluster, "n0", 10));
        assertEquals(List.of(0L, 1L, 10L, 9L), poll(cluster, "n0", 0));
    }

    private static boolean isFor(String key, SentMessage sent) {
        return sent.message().body().get("key").asString().equals(key);
    }

    @Claim(page = WRITER_PAGE, says = "a peer that keeps up need not read the store")
    void onlyTheWriterCallsTheStore() {
        var cluster = start(2, "5c");
        send(cluster, "n0", 7);
        var calls = sentDuring(cluster, LogExperiments::isToStore, () -> {
            send(cluster, "n1", 8);
            assertEquals(List.of(7L, 8L), poll(cluster, "n1", 0));
        });
        assertEquals(
                List.of("n0 cas", "n0 read"),
                calls.stream().map(sent -> sent.src() + " " + sent.type()).toList());
    }

    @Claim(page = WRITER_PAGE, says = "so it gives 20 the offset 0, where n0 gives it 1")
    void theWritersStarterSkipsASlot() throws Exception {
        assertEquals(0, offsetOfASendAtN1(start(2, copyOf("challenges/exercises/5c-writer-log.java"))));
        assertEquals(1, offsetOfASendAtN1(start(2, "5c-fixed-writer")));
    }

    private static long offsetOfASendAtN1(Cluster<Node> cluster) {
        send(cluster, "n0", 10);
        return send(cluster, "n1", 20);
    }

    @Claim(page = WRITER_PAGE, says = "If n0 crashes, every node now waits for it")
    void onlyTheSolutionReplacesItsWriter() {
        var fixed = start(2, "5c-fixed-writer");
        fixed.crash("n0");
        assertFalse(failedSend(fixed, "n1").isDefinite());

        var solution = start(2, "5c");
        solution.crash("n0");
        assertEquals(0, send(solution, "n1", 30));
    }

    @Claim(page = PAGE, says = "reads slots 0 to 4 one by one, and only then 5 to 9 at once")
    void onlyALongPollReadsInBatches() {
        assertEquals(4, readsOfAPoll(3));
        assertEquals(10, readsOfAPoll(6));
    }

    private int readsOfAPoll(int messages) {
        var cluster = start(2, "5c-batched");
        sendMany(cluster, "n0", messages);
        return sentDuring(cluster, LogExperiments::isToStore, () -> poll(cluster, "n1", 0))
                .size();
    }

    @Claim(
            page = WRITER_PAGE,
            says = "If it cannot reach the store at all, but replies to pings, every node waits for it")
    void aWriterWithoutTheStoreStopsTheCluster() {
        var cluster = start(2, "5c");
        cluster.network().drop(sent -> isToStore(sent) && sent.src().equals("n0"));
        assertFalse(failedSend(cluster, "n1").isDefinite());
    }
}
