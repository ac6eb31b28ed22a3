package claims;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import java.time.Duration;
import java.util.List;
import node.Node;
import sim.Cluster;

/** Stages 5a and 5b. */
final class LogClaimsTest extends LogExperiments {
    private static final String SINGLE_NODE = "challenges/5a.adoc";
    private static final String PAGE = "challenges/5b.adoc";
    private static final String SOLUTION = "challenges/5b.java";
    private static final String RANDOM_ID = "Long.toHexString(random().nextLong())";
    private static final Duration A_MOMENT = Duration.ofMillis(100);

    @Claim(page = SINGLE_NODE, says = "Without that limit, a new consumer would get the entire log in one reply")
    void aPollReturnsOnePage() throws Exception {
        var unlimited = copyOf("challenges/5a.java").replacing("Math.min(from + PAGE_SIZE, log.size())", "log.size()");
        assertEquals(1200, firstPollOfALongLog(start(1, unlimited)));
        assertEquals(1000, firstPollOfALongLog(start(1, "5a")));
    }

    private static int firstPollOfALongLog(Cluster<Node> cluster) {
        sendMany(cluster, "n0", 1200);
        return poll(cluster, "n0", 0).size();
    }

    @Claim(page = SINGLE_NODE, says = "keeps the committed offset from moving backwards")
    void aSlowConsumerDoesNotUndoACommit() throws Exception {
        var overwriting = copyOf("challenges/5a.java").replacing("merge(key, offset, Math::max)", "put(key, offset)");
        assertEquals(3, afterALowerCommit(start(1, overwriting)));
        assertEquals(5, afterALowerCommit(start(1, "5a")));
    }

    private static long afterALowerCommit(Cluster<Node> cluster) {
        commit(cluster, "n0", 5);
        commit(cluster, "n0", 3);
        return committed(cluster, "n0");
    }

    @Claim(page = SINGLE_NODE, says = "so that the consumer skips it (`poll-skip`)")
    void clockOffsetsMakeAConsumerSkip() {
        check("tests/gallery/nodes/5a-clock-offsets.java", "--faults clock --rate 200 --seeds 3")
                .failsWith("nonmonotonic-send", " poll-skip");
    }

    @Claim(page = SINGLE_NODE, says = "the node fails even with `--concurrency 1`")
    void evenOneClientRereadsWhatItHasCommitted() {
        check(
                        "tests/gallery/nodes/5a-polls-what-is-committed.java",
                        "--concurrency 1 --rate 200 --time-limit 5 --seed 1")
                .failsWith("poll-skip");
    }

    @Claim(page = PAGE, says = "--nemesis-interval 1 --seeds 5` reports those messages as `unseen`")
    void aCrashLeavesAGap() {
        check(
                        "challenges/variants/5b-entry-a-message.java",
                        "--faults crash --latency 5 --time-limit 8 --nemesis-interval 1 --seeds 5")
                .failsWith("unseen");
    }

    @Claim(page = PAGE, says = "so it stops there for ever, and the rest of the log is hidden")
    void onlyTheCounterLeavesAGapAfterATimeout() {
        assertEquals(List.of(7L), afterATimeout("5b-entry-a-message"));
        assertEquals(List.of(7L, 0L, 9L), afterATimeout("5b"));
    }

    private List<Long> afterATimeout(String design) {
        var cluster = start(2, design);
        send(cluster, "n0", 7);
        var late = cluster.network().hold(ofType("cas_ok"));
        failedSend(cluster, "n0");
        late.release();
        send(cluster, "n0", 9);
        cluster.runFor(A_WHILE);
        return poll(cluster, "n0", 0);
    }

    @Claim(page = PAGE, says = "so the logs survive even the crash of all nodes")
    void slotsSurviveACrash() {
        assertEquals(List.of(7L), afterAllCrash("5b"));
    }

    @Claim(page = PAGE, says = "take the copy's refusal for a lost race, and append the message twice")
    void onlyTheListAppendsTwice() {
        assertEquals(List.of(7L, 7L), logAfterADuplicatedCas("5b-list-cas"));
        assertEquals(List.of(7L), logAfterADuplicatedCas("5b"));
    }

    @Claim(page = PAGE, says = "searches for the end, which takes about 20")
    void aSendSearchesForADistantEnd() {
        var cluster = start(2, "5b");
        sendMany(cluster, "n0", 1000);
        var requests = sentDuring(cluster, LogExperiments::isToStore, () -> assertEquals(1000, send(cluster, "n1", 7)));
        assertBetween(18, 25, requests.size());
    }

    @Claim(page = PAGE, says = "Polls would stop at that gap, and miss an acknowledged message")
    void aHintThatIsTooHighHidesAMessage() throws Exception {
        var cluster =
                start(2, copyOf(SOLUTION).replacing("slot.offset() + 1, Math::max", "slot.offset() + 2, Math::max"));
        send(cluster, "n0", 7);
        send(cluster, "n0", 8);
        assertEquals(List.of(7L), poll(cluster, "n1", 0));
    }

    @Claim(page = PAGE, says = "n0 would mistake its own message for a rival's")
    void aClaimIsSafeToRepeat() throws Exception {
        var createIfAbsent = copyOf(SOLUTION).replacing("claim, claim)", "new Claim(\"\", claim.msg()), claim)");
        assertEquals(List.of(10L, 10L), afterALostReply(start(2, createIfAbsent)));
        assertEquals(List.of(10L), afterALostReply(start(2, "5b")));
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
        var bare = start(2, copyOf(SOLUTION).replacing(RANDOM_ID, "\"\""));
        assertEquals(List.of(0L, 0L), List.of(send(bare, "n0", 10), send(bare, "n1", 10)));
        var cluster = start(2, "5b");
        assertEquals(List.of(0L, 1L), List.of(send(cluster, "n0", 10), send(cluster, "n1", 10)));
    }

    @Claim(page = PAGE, says = "a counter in memory would repeat itself after a restart")
    void theIdIsRandom() throws Exception {
        var counting = copyOf(SOLUTION)
                .replacing(RANDOM_ID, "id() + claims++")
                .replacing("LogNode() {", "int claims; LogNode() {");
        assertEquals(0, offsetAfterARestart(start(2, counting)));
        assertEquals(1, offsetAfterARestart(start(2, "5b")));
    }

    private static long offsetAfterARestart(Cluster<Node> cluster) {
        send(cluster, "n0", 10);
        cluster.restart("n0");
        return send(cluster, "n0", 10);
    }

    @Claim(page = PAGE, says = "Consumers see the message, although it was never acknowledged")
    void aProducersRetryAppendsTwice() {
        var cluster = start(2, "5b");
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
}
