package claims;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import bench.source.SourceProblem;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import node.Node;
import org.opentest4j.AssertionFailedError;
import sim.Cluster;
import sim.HeldMessages;
import sim.PendingReply;
import testing.EditedSolution;

/** What the watermark's journal guarantees, and the lines that it needs for that. */
final class JournalClaimsTest extends LogExperiments {
    private static final String PAGE = "challenges/5c-watermark.adoc";
    private static final String JOURNAL = "5c-journal";
    private static final String FILE = "challenges/variants/5c-journal.java";
    private static final String CRASHES = UNDER + "crash,power-loss";

    /** Long enough for a few syncs, and too short for a retry. */
    private static final Duration A_MOMENT = Duration.ofMillis(400);

    @Claim(page = "challenges/5c-choosing.adoc", says = "if \"acknowledged\" must mean \"stored\"")
    void sendsAndCommitsSurviveTheCrashOfAllNodes() {
        var cluster = start(2, JOURNAL);
        send(cluster, "n0", 7);
        long offset = send(cluster, "n1", 9);
        commit(cluster, "n1", offset);
        restartAll(cluster);
        for (String node : cluster.nodeIds()) {
            assertEquals(offset, committed(cluster, node));
            assertEquals(List.of(7L, 9L), poll(cluster, node, 0));
        }
    }

    @Claim(page = PAGE, says = "_replay_ the records after a restart")
    void aJournalNeedsItsReplay() throws Exception {
        check(FILE, CRASHES + " --strict").passes();
        check(copyOf(FILE).replacing("apply(batch.get(), author);", ""), CRASHES)
                .failsWith(" unseen", "committed-offset-unseen");
    }

    @Claim(page = PAGE, says = "So the promise stays just below the oldest unsaved send")
    void aPromiseMustNotCoverAnUnsavedSend() throws Exception {
        var hasty = copyOf(FILE).replacing("unsavedAppends.firstKey() - 1", "clock");
        assertEquals(List.of(0L, 1L), pollDuringASave(start(2, hasty)));
        assertEquals(List.of(), pollDuringASave(start(2, JOURNAL)));
        check(hasty, UNDER + "reordering").failsWith("poll-skip");
        check(FILE, UNDER + "reordering").passes();
    }

    /** n0 has offsets 2 and 4, and n1 is still saving offset 3. */
    private static List<Long> pollDuringASave(Cluster<Node> cluster) {
        holdASaveOfN1(cluster, 7);
        sendMany(cluster, "n0", 2);
        cluster.runFor(A_MOMENT);
        return poll(cluster, "n0", 0);
    }

    /** Sends the message to n1, and holds its write to the journal. */
    private static HeldMessages holdASaveOfN1(Cluster<Node> cluster, long msg) {
        cluster.runFor(A_MOMENT);
        var write = cluster.network()
                .hold(sent -> sent.message().body().at("/to/appends/0/msg").asLong(0) == msg);
        cluster.client("n1").send(new Send(KEY, msg));
        cluster.runUntil(() -> !write.messages().isEmpty(), A_WHILE);
        return write;
    }

    @Claim(page = PAGE, says = "n1 promises time 3 without saving it, and must never use that time's offset, 7")
    void thePeersJournalsRestoreTheClock() throws Exception {
        var ownOnly = copyOf(FILE).replacing("peers().forEach(this::replay);", "");
        assertEquals(7, offsetAfterARestart(start(2, ownOnly)));
        assertEquals(9, offsetAfterARestart(start(2, JOURNAL)));
    }

    private static long offsetAfterARestart(Cluster<Node> cluster) {
        sendMany(cluster, "n1", 2);
        sendMany(cluster, "n0", 3);
        cluster.runFor(A_WHILE);
        cluster.crash("n0");
        cluster.restart("n1");
        return send(cluster, "n1", 7);
    }

    @Claim(page = PAGE, says = "queue all of it for the peers again")
    void aSavedSendReachesThePeerAfterARestart() {
        var cluster = start(2, JOURNAL);
        cluster.runFor(A_MOMENT);
        var partition = cluster.network().isolate("n1");
        send(cluster, "n1", 7);
        cluster.restart("n1");
        partition.heal();
        cluster.runFor(A_WHILE);
        assertEquals(List.of(7L), poll(cluster, "n0", 0));
    }

    @Claim(page = PAGE, says = "its last line fails with `[10, 15, 20]`")
    void theFenceShutsOutALateWrite() throws Exception {
        assertALateWriteStaysOut(start(2, JOURNAL));

        var unfenced = start(2, withoutTheFence());
        var failure = assertThrows(AssertionFailedError.class, () -> assertALateWriteStaysOut(unfenced));
        assertEquals(List.of(10L, 15L, 20L), failure.getActual().getEphemeralValue());
    }

    private static void assertALateWriteStaysOut(Cluster<Node> cluster) {
        HeldMessages write = holdASaveOfN1(cluster, 15); // offset 3
        cluster.restart("n1");
        assertEquals(2, send(cluster, "n0", 10));
        assertEquals(4, send(cluster, "n0", 20));
        cluster.runFor(A_WHILE); // n1 promises time 2.
        assertEquals(List.of(10L, 20L), poll(cluster, "n0", 0));

        write.release();
        cluster.runFor(A_MOMENT);
        restartAll(cluster); // The nodes replay the journals.
        cluster.runFor(A_WHILE);
        assertEquals(List.of(10L, 20L), poll(cluster, "n0", 0));
    }

    @Claim(page = PAGE, says = "a node that lacks the fence still passes 20 seeds of crashes and delays")
    void randomRunsMissTheFence() throws Exception {
        String options = "--rate 100 --time-limit 8 --nemesis-interval 1 --seeds 20 --strict";
        check(withoutTheFence(), options + " --faults crash,power-loss,reordering,spike")
                .passes();
    }

    private static EditedSolution withoutTheFence() throws SourceProblem {
        return copyOf(FILE).replacing("save(); //", "//");
    }

    @Claim(page = PAGE, says = "Either it arrives first, and the node adopts it")
    void aLateWriteThatBeatsTheFenceIsKept() {
        var cluster = start(2, JOURNAL);
        var write = holdASaveOfN1(cluster, 7);
        var fence = cluster.network()
                .hold(ofType("cas")
                        .and(sent -> sent.message().body().at("/to/appends").isEmpty()));
        cluster.restart("n1");
        cluster.runUntil(() -> !fence.messages().isEmpty(), A_WHILE);
        write.release();
        cluster.runFor(A_MOMENT);
        fence.release();
        assertEquals(5, send(cluster, "n1", 9));
        cluster.runFor(A_WHILE);
        cluster.nodeIds().forEach(node -> assertEquals(List.of(7L, 9L), poll(cluster, node, 0)));
    }

    @Claim(page = PAGE, says = "at most one write, a request and a reply, per send or commit")
    void onlySendsAndCommitsUseTheStore() {
        var cluster = start(2, JOURNAL);
        cluster.runFor(A_MOMENT);
        assertEquals(1, storeRequests(cluster, () -> send(cluster, "n0", 7)));
        assertEquals(1, storeRequests(cluster, () -> commit(cluster, "n0", 2)));
        assertEquals(0, storeRequests(cluster, () -> cluster.runFor(A_WHILE)));
        assertEquals(0, storeRequests(cluster, () -> poll(cluster, "n1", 0)));
    }

    @Claim(page = PAGE, says = "the sends and commits that arrive meanwhile share the next")
    void concurrentSendsShareAWrite() {
        var cluster = start(2, JOURNAL);
        cluster.runFor(A_MOMENT);
        var writes = cluster.network().delay(LogExperiments::isToStore, A_MOMENT);
        var replies = IntStream.range(0, 20)
                .mapToObj(msg -> cluster.client("n0").send(new Send(KEY, msg)))
                .toList();
        replies.forEach(PendingReply::await);
        assertEquals(2, writes.matched().size());
    }

    private static int storeRequests(Cluster<Node> cluster, Runnable action) {
        return sentDuring(cluster, LogExperiments::isToStore, action).size();
    }
}
