package claims;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import node.Node;
import sim.Cluster;
import sim.PendingReply;
import sim.SentMessage;

/** What chapter 5c's logs in lin-kv guarantee, and the lines that they need for it. */
final class SlotLogClaimsTest extends LogExperiments {
    private static final String PAGE = "challenges/5c.adoc";
    private static final String SLOTS = "challenges/variants/5c-slots.java";
    private static final String RANDOM_ID = "Long.toHexString(random().nextLong())";
    private static final Duration A_MOMENT = Duration.ofMillis(100);

    @Claim(page = PAGE, says = "n0 would mistake its own message for a rival's")
    void aClaimIsSafeToRepeat() throws Exception {
        var createIfAbsent = copyOf(SLOTS).replacing("claim, claim)", "new Claim(\"\", claim.msg()), claim)");
        assertEquals(List.of(10L, 10L), afterALostReply(start(2, createIfAbsent)));
        assertEquals(List.of(10L), afterALostReply(start(2, "5c-slots")));
    }

    private static List<Long> afterALostReply(Cluster<Node> cluster) {
        var lost = cluster.network().drop(ofType("cas_ok"));
        var reply = cluster.client("n0").send(new Send(KEY, 10));
        cluster.runFor(A_MOMENT);
        lost.cancel();
        reply.await();
        return poll(cluster, "n1", 0);
    }

    @Claim(page = PAGE, says = "n1 would mistake n0's message for its own")
    void theIdTellsEqualMessagesApart() throws Exception {
        var bare = start(2, copyOf(SLOTS).replacing(RANDOM_ID, "\"\""));
        assertEquals(List.of(0L, 0L), List.of(send(bare, "n0", 10), send(bare, "n1", 10)));
        var cluster = start(2, "5c-slots");
        assertEquals(List.of(0L, 1L), List.of(send(cluster, "n0", 10), send(cluster, "n1", 10)));
    }

    @Claim(page = PAGE, says = "a counter in memory would repeat itself after a restart")
    void theIdIsRandom() throws Exception {
        var counting = copyOf(SLOTS)
                .replacing(RANDOM_ID, "id() + claims++")
                .replacing("SlotLogNode() {", "int claims; SlotLogNode() {");
        assertEquals(0, offsetAfterARestart(start(2, counting)));
        assertEquals(1, offsetAfterARestart(start(2, "5c-slots")));
    }

    private static long offsetAfterARestart(Cluster<Node> cluster) {
        send(cluster, "n0", 10);
        cluster.restart("n0");
        return send(cluster, "n0", 10);
    }

    @Claim(page = PAGE, says = "A million slots take about forty reads")
    void aThousandSlotsTakeTwentyReads() throws Exception {
        var linear =
                copyOf("challenges/variants/5c-end-hints.java").replacing("firstFreeAfter(slot);", "slot.plus(1);");
        assertEquals(1001, requestsToFindTheEnd(start(2, linear)));
        assertBetween(20, 23, requestsToFindTheEnd(start(2, "5c-end-hints")));
    }

    private static int requestsToFindTheEnd(Cluster<Node> cluster) {
        sendMany(cluster, "n0", 1000);
        Runnable send = () -> cluster.client("n1").call(new Send(KEY, 7), Duration.ofMinutes(1));
        return sentDuring(cluster, LogExperiments::isToStore, send).size();
    }

    @Claim(page = PAGE, says = "With plain writes, n1's 3 could arrive last, and undo the commit of 4")
    void aCommitOnlyMovesForwards() throws Exception {
        var plainWrite = copyOf(SLOTS)
                .replacing(
                        "commits.casOrCreate(\"committed \" + key, from, offset)",
                        "{ commits.write(\"committed \" + key, offset); return true; }");
        assertEquals(3, afterRacingCommits(start(2, plainWrite)));
        assertEquals(4, afterRacingCommits(start(2, "5c-slots")));
    }

    private static long afterRacingCommits(Cluster<Node> cluster) {
        commit(cluster, "n0", 1);
        var slow = cluster.network()
                .hold(ofType("cas").or(ofType("write")).and(sent -> sent.src().equals("n1")));
        var reply = cluster.client("n1").send(new CommitOffsets(Map.of(KEY, 3L)));
        cluster.runFor(A_MOMENT);
        commit(cluster, "n0", 4);
        slow.release();
        reply.await();
        return committed(cluster, "n0");
    }

    @Claim(page = PAGE, says = "if polls must be fresh and nothing may be lost")
    void theCachedLogShowsEveryMessageAtOnceAndAfterACrash() {
        var cluster = start(2, "5c-cached-log");
        for (long msg = 0; msg < 4; msg++) {
            assertEquals(msg, send(cluster, "n" + msg % 2, msg));
            assertEquals(List.of(msg), poll(cluster, "n0", msg));
            assertEquals(List.of(msg), poll(cluster, "n1", msg));
        }
        commit(cluster, "n0", 2);
        restartAll(cluster);
        assertEquals(List.of(0L, 1L, 2L, 3L), poll(cluster, "n1", 0));
        assertEquals(2, committed(cluster, "n1"));
    }

    @Claim(page = PAGE, says = "A node of the cached log stops only if it cannot reach `lin-kv`")
    void onlyTheNodeWithoutTheStoreStops() {
        var cluster = start(2, "5c-cached-log");
        cluster.network().isolate("n0");
        cluster.network().drop(sent -> isToStore(sent) && sent.src().equals("n0"));
        failedSend(cluster, "n0");
        send(cluster, "n1", 7);
        assertEquals(List.of(7L), poll(cluster, "n1", 0));
    }

    @Claim(page = PAGE, says = "Consumers see the message, although it was never acknowledged")
    void aProducersRetryAppendsTwice() {
        var cluster = start(2, "5c-cached-log");
        var lost = cluster.network().hold(ofType("cas_ok"));
        var reply = cluster.client("n0").send(new Send(KEY, 7));
        cluster.runFor(A_MOMENT);
        assertFalse(reply.isDone());
        cluster.crash("n0");
        lost.release();
        assertEquals(List.of(7L), poll(cluster, "n1", 0));
        send(cluster, "n1", 7);
        assertEquals(List.of(7L, 7L), poll(cluster, "n1", 0));
    }

    @Claim(page = PAGE, says = "a duplicated compare-and-set can append a message twice")
    void onlySlotsSurviveADuplicatedCas() {
        assertEquals(List.of(7L, 7L), logAfterADuplicatedCas("5b-list-cas"));
        assertEquals(List.of(7L, 7L), logAfterADuplicatedCas("5c-pages"));
        assertEquals(List.of(7L), logAfterADuplicatedCas("5c-cached-log"));
        check("challenges/variants/5c-pages.java", "--faults duplication --seed 1")
                .failsWith("duplicate");
    }

    @Claim(page = PAGE, says = "transfers only its own message, however long the log is")
    void onlyTheListGrowsWithTheLog() {
        assertEquals(3 * 1000 + 1, messagesTransferredByASend("5b-list-cas"));
        assertEquals(2, messagesTransferredByASend("5c-cached-log"));
    }

    /** Every message of the log is the same number, whose copies can be counted in the store's traffic. */
    private long messagesTransferredByASend(String design) {
        long msg = 987_654_321;
        var cluster = start(2, design);
        for (int i = 0; i < 1000; i++) {
            send(cluster, "n0", msg);
        }
        return sentDuring(cluster, SentMessage::isBetweenServers, () -> send(cluster, "n0", msg)).stream()
                .mapToLong(sent -> sent.message().body().toString().split(Long.toString(msg), -1).length - 1)
                .sum();
    }

    @Claim(
            page = PAGE,
            says = "*Choose stage 5b's owners* if polls must be fresh, and many producers compete for one log")
    void ownersServeMoreProducersOfOneLog() {
        int slots = millisForConcurrentSends("5c-cached-log");
        int owners = millisForConcurrentSends("5b");
        assertTrue(slots > 5 * owners, slots + " ms against " + owners);
    }

    private int millisForConcurrentSends(String design) {
        var cluster = start(2, design);
        cluster.network().delay(SentMessage::isBetweenServers, Duration.ofMillis(5));
        Duration start = cluster.elapsed();
        var replies = IntStream.range(0, 20)
                .mapToObj(msg -> cluster.client("n" + msg % 2).send(new Send(KEY, msg)))
                .toList();
        replies.forEach(PendingReply::await);
        return (int) cluster.elapsed().minus(start).toMillis();
    }

    @Claim(page = PAGE, says = "ours lack the replay to survive a crash")
    void anOwnerThatOnlyWritesForgetsItsLog() {
        for (String design : List.of("5c-owner-list", "5c-leader-batches")) {
            var cluster = start(2, design);
            send(cluster, "n0", 7);
            cluster.restart("n0");
            assertEquals(0, send(cluster, "n0", 9));
            assertEquals(List.of(9L), poll(cluster, "n1", 0));
        }
    }
}
