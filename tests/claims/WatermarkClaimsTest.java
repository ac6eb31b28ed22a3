package claims;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import java.time.Duration;
import java.util.List;
import node.Node;
import sim.Cluster;
import sim.SentMessage;

/** Stage 5c's logs with Lamport offsets. */
final class WatermarkClaimsTest extends LogExperiments {
    private static final String PAGE = "challenges/5c-watermark.adoc";
    private static final String CHOOSING = "challenges/5c-choosing.adoc";
    private static final String WATERMARK = "challenges/variants/5c-watermark.java";
    private static final String CRASHES = "--faults crash --rate 100 --time-limit 10 --seeds 5";
    private static final String SYNC = "retry(() -> rpc(name, sync));";

    /** Returns the offsets of a send to n0 and then one to n1, after ten sends to n0 and three to n1. */
    private List<Long> offsetsOfTwoSends(String solution) {
        var cluster = start(2, solution);
        sendMany(cluster, "n0", 10);
        sendMany(cluster, "n1", 3);
        return List.of(send(cluster, "n0", 1), send(cluster, "n1", 2));
    }

    @Claim(page = PAGE, says = "without it, a quiet node would hold back a busy one for ever")
    void aQuietNodesClockMustJump() throws Exception {
        var neverJumps = copyOf(WATERMARK).replacing("clock = Math.max(clock, sync.clock());", "");
        assertEquals(List.of(), pollAfterASend(start(2, neverJumps)));
        assertEquals(List.of(7L), pollAfterASend(start(2, "5c-watermark")));
    }

    private static List<Long> pollAfterASend(Cluster<Node> cluster) {
        send(cluster, "n0", 7);
        cluster.runFor(A_WHILE);
        return poll(cluster, "n0", 0);
    }

    @Claim(page = PAGE, says = "at most one unacknowledged sync per peer, and repeats it until it gets through")
    void aPromiseMustNotOvertakeItsBatch() throws Exception {
        check(copyOf(WATERMARK).replacing(SYNC, "go(() -> retry(() -> rpc(name, sync)));"), UNDER + "reordering")
                .failsWith("poll-skip");
        check(copyOf(WATERMARK).replacing(SYNC, "try { rpc(name, sync); } catch (node.RpcError e) {}"), UNDER + "loss")
                .failsWith("poll-skip");
        check(WATERMARK, UNDER + "reordering,loss").passes();
    }

    @Claim(page = PAGE, says = "so it decides only for a node without peers")
    void theOwnClockDoesNotLowerTheWatermark() throws Exception {
        var withoutOwnClock = copyOf(WATERMARK).replacing("stableTime = clock;", "stableTime = Long.MAX_VALUE;");
        String options = "--rate 200 --time-limit 5 --seed 1";
        assertEquals(
                check(WATERMARK, options).worstLagMillis(),
                check(withoutOwnClock, options).passes().worstLagMillis());
        assertEquals(List.of(7L), pollAfterASend(start(1, "5c-watermark")));
    }

    @Claim(page = CHOOSING, says = "sends succeed, but all nodes stop showing new messages")
    void aPartitionStopsTheWatermarkEverywhere() {
        assertStallsUntilHealed(start(3, "5c-watermark"));
        assertStallsUntilHealed(start(3, "5c-journal"));
    }

    private static void assertStallsUntilHealed(Cluster<Node> cluster) {
        var partition = cluster.network().isolate("n2");
        cluster.nodeIds().forEach(node -> send(cluster, node, 7));
        cluster.runFor(A_WHILE);
        cluster.nodeIds().forEach(node -> assertEquals(List.of(), poll(cluster, node, 0)));
        partition.heal();
        cluster.runFor(A_WHILE.multipliedBy(2));
        cluster.nodeIds().forEach(node -> assertEquals(List.of(7L, 7L, 7L), poll(cluster, node, 0)));
    }

    @Claim(page = CHOOSING, says = "Its polls have a watermark too, so they also wait for any node that is down")
    void theMajorityAcknowledgesSendsThatNoPollShowsYet() {
        var cluster = start(3, "5c-majority");
        cluster.runFor(A_WHILE);
        cluster.crash("n2");
        send(cluster, "n0", 7);
        cluster.runFor(A_WHILE);
        assertEquals(List.of(), poll(cluster, "n0", 0));
        assertEquals(List.of(), poll(cluster, "n1", 0));
        cluster.restart("n2");
        cluster.runFor(A_WHILE.multipliedBy(2));
        assertEquals(List.of(7L), poll(cluster, "n1", 0));
    }

    @Claim(page = CHOOSING, says = "a poll leaves out the keys of an owner that it cannot reach")
    void theOwnersLagDuringAPartition() {
        var cluster = start(2, "5c-owners");
        send(cluster, "n1", 7);
        assertEquals(List.of(7L), poll(cluster, "n1", 0));
        cluster.network().isolate("n0");
        assertEquals(List.of(), poll(cluster, "n1", 0));
    }

    @Claim(page = PAGE, says = "the restarted node never gets the old messages back")
    void aRestartLosesTheWholeCopy() {
        assertEquals(List.of(3L), afterARestart("5c-watermark"));
        check(WATERMARK, CRASHES).failsWith("lost-write", "diverged");
    }

    @Claim(page = PAGE, says = "a crash still causes `lost-write`, but no longer `diverged`")
    void theHardenedNodesAgreeAfterACrash() {
        String output = check("challenges/variants/5c-hardened.java", CRASHES)
                .failsWith("lost-write")
                .check()
                .out();
        assertFalse(output.contains("diverged"), output);
    }

    @Claim(page = CHOOSING, says = "its hardened form], which loses only what a crashed node had not passed on")
    void theHardenedLogLosesOnlyWhatItHadNotPassedOn() {
        assertEquals(List.of(1L, 3L), afterARestart("5c-hardened"));
    }

    @Claim(page = CHOOSING, says = "so the log survives one crash at a time")
    void aMajorityLosesNothing() {
        assertEquals(List.of(1L, 2L, 3L), afterARestart("5c-majority"));
    }

    /** n1 accepts 1, and much later 2, and restarts at once. Then n0 accepts 3. Returns the log at n1. */
    private List<Long> afterARestart(String design) {
        var cluster = start(2, design);
        send(cluster, "n1", 1);
        cluster.runFor(A_WHILE);
        var inFlight = cluster.network().delay(SentMessage::isBetweenServers, Duration.ofMillis(20));
        send(cluster, "n1", 2);
        cluster.network().isolate("n1");
        cluster.restart("n1");
        inFlight.cancel();
        cluster.network().heal();
        cluster.runFor(A_WHILE);
        send(cluster, "n0", 3);
        cluster.runFor(A_WHILE);
        return poll(cluster, "n1", 0);
    }

    @Claim(page = PAGE, says = "the cost grows with the square of the cluster's size")
    void everyNodeSyncsWithEveryOtherEvenWhenIdle() {
        assertBetween(13, 17, (double) idleMessages(6, "5c-watermark") / idleMessages(2, "5c-watermark"));
    }

    @Claim(page = PAGE, says = "stays silent when nothing is new")
    void theHardenedLogFallsSilent() {
        assertEquals(0, idleMessages(3, "5c-hardened"));
    }

    private int idleMessages(int size, String design) {
        var cluster = start(size, design);
        assertEquals(List.of(7L), pollAfterASend(cluster));
        return sentDuring(cluster, SentMessage::isBetweenServers, () -> cluster.runFor(A_WHILE))
                .size();
    }

    @Claim(page = PAGE, says = "The official run can still pass, but its max lag grows to about ten seconds")
    void skippingEmptySyncsHoldsBackTheWatermark() throws Exception {
        var node = copyOf(WATERMARK).replacing("var sync =", """
            if (peer.unsentAppends.isEmpty() && peer.unsentCommits.isEmpty()) {
                return;
            }
            var sync =
            """);
        assertBetween(9000, 11_000, check(node, "--seed 1").passes().worstLagMillis());

        var cluster = start(2, node);
        assertEquals(List.of(), pollAfterASend(cluster));
        assertEquals(List.of(7L), poll(cluster, "n1", 0));
    }

    @Claim(page = PAGE, says = "`a` gets offset 22 and `b` gets 9")
    void lamportOffsetsDoNotFollowRealTime() {
        assertEquals(List.of(22L, 9L), offsetsOfTwoSends("5c-watermark"));
        assertEquals(List.of(13L, 14L), offsetsOfTwoSends("5b"));
    }

    @Claim(page = PAGE, says = "With `--faults slow`, the max lag is several times as long")
    void aSlowNodeMultipliesTheLag() {
        String options = "--node-count 3 --rate 200 --seeds 3";
        double usual = check(WATERMARK, options).worstLagMillis();
        double slow = check(WATERMARK, options + " --faults slow").worstLagMillis();
        assertBetween(3, 10, slow / usual);
    }
}
