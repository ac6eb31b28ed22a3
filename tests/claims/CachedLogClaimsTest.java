package claims;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import kv.Kv;
import node.Node;
import sim.Cluster;
import sim.SentMessage;

/** The caches of chapter 5c. */
final class CachedLogClaimsTest extends LogExperiments {
    private static final String PAGE = "challenges/5c.adoc";
    private static final String CACHED_LOG = "challenges/variants/5c-cached-log.java";
    private static final Duration LATENCY = Duration.ofMillis(5);

    @Claim(page = PAGE, says = "Unless a producer sends to this log through n1, its consumers never see 702")
    void aStaleCounterHarmsOnlyPolls() {
        assertEquals(List.of(7L), afterThePeerAppends("5c-counter-hint"));
        assertEquals(List.of(), afterThePeerAppends("5c-trusted-counter"));
    }

    /** Returns what n1 polls after a send to n0. A send to n1 then repairs its cache. */
    private List<Long> afterThePeerAppends(String design) {
        var cluster = start(2, design);
        sendMany(cluster, "n1", 3);
        send(cluster, "n0", 7);
        cluster.runFor(A_WHILE);
        List<Long> polled = poll(cluster, "n1", 3);
        assertEquals(4, send(cluster, "n1", 9));
        assertEquals(List.of(7L, 9L), poll(cluster, "n1", 3));
        return polled;
    }

    @Claim(page = PAGE, says = "A hint that was too _high_ would leave a hole")
    void onlyATakenSlotRaisesTheHint() throws Exception {
        var trustsThePoll = copyOf(CACHED_LOG).replacing("if (msg.isPresent()) {", "if (true) {");
        assertEquals(List.of(), afterAPollBeyondTheEnd(start(2, trustsThePoll)));
        assertEquals(List.of(7L), afterAPollBeyondTheEnd(start(2, "5c-cached-log")));
    }

    private static List<Long> afterAPollBeyondTheEnd(Cluster<Node> cluster) {
        poll(cluster, "n0", 5);
        send(cluster, "n0", 7);
        return poll(cluster, "n1", 0);
    }

    @Claim(page = PAGE, says = "a consumer that reads old messages would make the next send search again")
    void aHintOnlyRises() throws Exception {
        var falling = copyOf("challenges/variants/5c-end-hints.java")
                .replacing("Math.max(offset, hints.get(key).orElse(offset))", "offset");
        assertBetween(10, 20, requestsOfASendAfterAnOldPage(start(2, falling)));
        assertEquals(1, requestsOfASendAfterAnOldPage(start(2, "5c-end-hints")));
    }

    private static int requestsOfASendAfterAnOldPage(Cluster<Node> cluster) {
        sendMany(cluster, "n0", 100);
        poll(cluster, "n0", 0);
        return sentDuring(cluster, LogExperiments::isToStore, () -> send(cluster, "n0", 7))
                .size();
    }

    @Claim(page = PAGE, says = "`list_committed_offsets` must still ask the store")
    void aCommitHintServesCommitsButNotListings() {
        var cluster = start(2, "5c-commit-hints");
        commit(cluster, "n1", 4);
        assertEquals(List.of(), sentDuring(cluster, LogExperiments::isToStore, () -> commit(cluster, "n1", 3)));
        commit(cluster, "n0", 6);
        assertEquals(6, committed(cluster, "n1"));
    }

    @Claim(page = PAGE, says = "Returning that message would skip offset 5")
    void aPageEndsAtTheFirstFreeSlot() throws Exception {
        var stepsOver = copyOf(CACHED_LOG)
                .replacing(
                        "Parallel.map(this, batch, this::read)",
                        "Parallel.map(this, batch, this::read).stream()"
                                + ".sorted(java.util.Comparator.comparing(found -> found.isEmpty())).toList()");
        assertEquals(List.of(0L, 1L, 9L), pollThatRacesWithSends(start(2, stepsOver)));
        assertEquals(List.of(0L, 1L), pollThatRacesWithSends(start(2, "5c-cached-log")));
    }

    /** n1 reads slots 2 and 3 in one batch, and n0 fills both between those two reads. */
    private static List<Long> pollThatRacesWithSends(Cluster<Node> cluster) {
        sendMany(cluster, "n0", 2);
        var lateRead = cluster.network().hold(sent -> sent.src().equals("n1") && isAbout(sent, 3));
        var batch = cluster.client("n1").send(new Poll(Map.of(KEY, 0L)));
        cluster.runFor(Duration.ofMillis(100));
        send(cluster, "n0", 8);
        send(cluster, "n0", 9);
        lateRead.release();
        return batch.await().msgs().get(KEY).stream().map(List::getLast).toList();
    }

    private static boolean isAbout(SentMessage sent, long offset) {
        return sent.message().body().path("key").asString("").equals("message " + offset + " " + KEY);
    }

    @Claim(page = PAGE, says = "But polls can now lag by about 100 ms")
    void rememberingAFreeSlotAddsOnlyLag() throws Exception {
        var remembering = copyOf(CACHED_LOG)
                .replacing("private final Set<Slot> prefetches", """
                    private final java.util.Map<Slot, java.time.Instant> freeUntil = new java.util.HashMap<>();
                    private final Set<Slot> prefetches\
                    """)
                .replacing("var page = super.page(first);", """
                    if (now().isBefore(freeUntil.getOrDefault(first, now()))) {
                        return List.of();
                    }
                    var page = super.page(first);
                    freeUntil.put(first.plus(page.size()), now().plusMillis(100));
                    """);
        Report report = check(remembering, "--rate 500 --time-limit 3 --seed 1").passes();
        assertBetween(50, 120, report.worstLagMillis());
    }

    @Claim(page = PAGE, says = "so that no slot is fetched twice")
    void aPollWaitsForThePrefetch() throws Exception {
        var impatient = copyOf(CACHED_LOG).replacing("prefetchEnded.await(() -> !prefetches.contains(first));", "");
        assertEquals(2, readsOfASlotOnTheSecondPage(start(2, impatient)));
        assertEquals(1, readsOfASlotOnTheSecondPage(start(2, "5c-cached-log")));
    }

    private static int readsOfASlotOnTheSecondPage(Cluster<Node> cluster) {
        sendMany(cluster, "n0", 100);
        var reads = cluster.network().delay(sent -> isAbout(sent, 50), Duration.ofMillis(100));
        poll(cluster, "n1", 0);
        poll(cluster, "n1", 50);
        return reads.matched().size();
    }

    @Claim(page = PAGE, says = "two reads instead of four, and the next consumer's takes one")
    void theMessageCacheSavesAllReadsButTheLast() throws Exception {
        var cluster = start(2, copyOf("challenges/variants/5c-cached-messages.java"));
        List.of(7, 4, 9).forEach(msg -> cluster.client("n0").call(new Send(KEY, msg)));
        var losingClaim = cluster.network()
                .hold(sent -> sent.src().equals("n1")
                        && sent.message().body().has("to")
                        && sent.message().body().path("key").asString().equals("message 3 k1"));
        cluster.client("n1").send(new Send(KEY, 20));
        cluster.runFor(Duration.ofMillis(300));
        assertEquals(3, cluster.client("n0").call(new Send(KEY, 10)).offset());
        losingClaim.release();
        cluster.runFor(Duration.ofSeconds(1));

        for (int expected : List.of(2, 1)) {
            var reads = cluster.network().delay(sent -> sent.dest().equals(Kv.LIN), LATENCY);
            assertEquals(List.of(List.of(2L, 9L), List.of(3L, 10L), List.of(4L, 20L)), pollAtN1(cluster, 2));
            reads.cancel();
            assertEquals(expected, reads.matched().size());
        }
    }

    private static List<List<Long>> pollAtN1(Cluster<Node> cluster, long offset) {
        return cluster.client("n1").call(new Poll(Map.of(KEY, offset))).msgs().get(KEY);
    }
}
