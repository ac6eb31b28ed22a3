package claims;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import node.Node;
import node.RpcError;
import sim.Cluster;
import tools.jackson.databind.JsonNode;

/** Stages 6a to 6c: without a line that its chapter calls necessary, a node goes wrong as the chapter says. */
final class TransactionMechanismsTest extends TransactionExperiments {
    private static final String SERIALIZABLE =
            "--consistency-models strict-serializable --strict --time-limit 3 --rate 200 --seeds 2";

    @Claim(page = "challenges/6a.adoc", says = "Remove the await")
    void theFirstAttemptLosesUpdatesOnlyWithItsAwait() throws Exception {
        check(SAVES_FIRST, SERIALIZABLE).failsWith("lost-update");
        check(copyOf(SAVES_FIRST).replacing("awaitDisk();", ""), SERIALIZABLE).passes();
    }

    @Claim(page = "challenges/6a.adoc", says = "holds a lock from the first read until the commit")
    void thePessimisticNodeNeedsItsLock() throws Exception {
        check(variant("6a-one-lock"), SERIALIZABLE).passes();
        var node = copyOf(variant("6a-one-lock")).replacing("lock.run(", "go(");
        check(node, SERIALIZABLE).failsWith("lost-update");
    }

    @Claim(page = "challenges/6a.adoc", says = "Without the validation, this node loses updates")
    void theOptimisticNodeNeedsItsValidation() throws Exception {
        check(variant("6a-optimistic"), SERIALIZABLE).passes();
        var node = copyOf(variant("6a-optimistic")).replacing("isUnchanged(attempt.readSet())", "true");
        check(node, SERIALIZABLE).failsWith("lost-update");
    }

    @Claim(page = "challenges/6a.adoc", says = "No await may separate this check from the commit")
    void anAwaitAfterTheValidationLosesUpdates() throws Exception {
        String commit = "store.putAll(attempt.buffer());";
        check(copyOf(variant("6a-optimistic")).replacing(commit, "awaitDisk();" + commit), SERIALIZABLE)
                .failsWith("lost-update");
    }

    @Claim(page = "challenges/6a.adoc", says = "the first two must leave no trace")
    void theBufferHidesAnAbortedTransaction() throws Exception {
        assertEquals("null", valueAfterAnAbort(start(1, "6a")));
        var node = copyOf("challenges/6a.java").replacing("buffer.put(", "store.put(");
        assertEquals("7", valueAfterAnAbort(start(1, node)));
    }

    private static String valueAfterAnAbort(Cluster<Node> cluster) {
        assertThrows(RpcError.class, () -> run(cluster, "n0", "['w', 1, 7], ['w', 2, 7], ['x', 3, 7]"));
        return read(cluster, "n0", 1);
    }

    @Claim(page = "challenges/6a.adoc", says = "A read looks in the buffer first")
    void aReadThatSkipsTheBufferMissesItsOwnWrite() throws Exception {
        var node = copyOf("challenges/6a.java")
                .replacing("buffer.getOrDefault(op.key(), read(op.key()))", "read(op.key())");
        check(node, "--time-limit 1 --seed 1").breaksOnlyTheTask("internal");
    }

    @Claim(page = "challenges/6b.adoc", says = "Only the timestamps make the replicas converge")
    void crossingWritesSwapWithoutTimestamps() {
        for (String design : List.of("6b-in-place", "6b-retried", "6b-unbuffered", "6b-no-timestamps")) {
            assertEquals(List.of("20", "10"), valuesAfterCrossingWrites(start(2, design)), design);
        }
        assertEquals(List.of("20", "20"), valuesAfterCrossingWrites(start(2, "6b")));
    }

    private static List<String> valuesAfterCrossingWrites(Cluster<Node> cluster) {
        cluster.network().delay(message -> message.isBetweenServers(), ofMillis(50));
        write(cluster, "n0", 1, 10);
        write(cluster, "n1", 1, 20);
        cluster.runFor(ofSeconds(1));
        return List.of(read(cluster, "n0", 1), read(cluster, "n1", 1));
    }

    @Claim(page = "challenges/6b.adoc", says = "a new write always beats every write that its node has seen")
    void aClockThatDoesNotJumpLosesAnOverwrite() throws Exception {
        assertEquals("10", valueAfterAnOverwrite(start(2, "6b")));
        var node = copyOf("challenges/6b.java").replacing("clock = Math.max(clock, write.time());", "");
        assertEquals("25", valueAfterAnOverwrite(start(2, node)));
    }

    @Claim(page = "challenges/6b.adoc", says = "see its own newer write lose")
    void aWallClockLosesAnOverwrite() throws Exception {
        var cluster = start(2, copyOf("challenges/6b.java").replacing("clock++;", "clock = now().toEpochMilli();"));
        cluster.skewClock("n1", ofMinutes(1));
        assertEquals("25", valueAfterAnOverwrite(cluster));
    }

    private static String valueAfterAnOverwrite(Cluster<Node> cluster) {
        for (int value = 21; value <= 25; value++) {
            write(cluster, "n1", 1, value);
        }
        cluster.runFor(ofSeconds(1));
        assertEquals("25", read(cluster, "n0", 1));
        write(cluster, "n0", 1, 10);
        return read(cluster, "n0", 1);
    }

    @Claim(page = "challenges/6b.adoc", says = "retries until the peer acknowledges it")
    void aBatchNeedsItsRetries() throws Exception {
        assertEquals("7", valueAfterAPartition(start(2, "6b")));
        var node = copyOf("challenges/6b.java").replacing("retry(() -> rpc(peer, batch))", "rpc(peer, batch)");
        assertEquals("null", valueAfterAPartition(start(2, node)));
    }

    @Claim(page = "challenges/6c.adoc", says = "a partition drops writes for good")
    void aTransactionThatIsSentOnceIsLost() {
        assertEquals("null", valueAfterAPartition(start(2, "6c-commit-at-end")));
        assertEquals("7", valueAfterAPartition(start(2, "6c-ask-peer")));
    }

    private static String valueAfterAPartition(Cluster<Node> cluster) {
        cluster.network().isolate("n0");
        write(cluster, "n0", 1, 7);
        cluster.runFor(ofSeconds(1));
        cluster.network().heal();
        cluster.runFor(ofSeconds(10));
        return read(cluster, "n1", 1);
    }

    @Claim(page = "challenges/6c.adoc", says = "no reader can see a transaction halfway")
    void wholeBatchesHideIntermediateWritesEvenWithoutABuffer() {
        String options = "--consistency-models read-committed --time-limit 3 --rate 200 --seeds 2";
        check(variant("6b-retried"), options).failsWith("G1b");
        check(variant("6b-unbuffered"), options).failsWith("diverged").check().omits("G1b");
        check("6b", options + " --nemesis partition --nemesis-interval 1 --strict")
                .passes();
    }

    @Claim(page = "challenges/6c.adoc", says = "here the invariant depends on it")
    void anAwaitInsideABatchFracturesReads() throws Exception {
        assertEquals(List.of("7", "7"), valuesWhenABatchArrives(start(2, "6c")));
        var node = copyOf("challenges/6c.java")
                .replacing("-> install(write, sender)", "-> { install(write, sender); sleep(BATCH_INTERVAL); }");
        assertEquals(List.of("7", "null"), valuesWhenABatchArrives(start(2, node)));
    }

    private static List<String> valuesWhenABatchArrives(Cluster<Node> cluster) {
        var batches = batches(cluster, "n0", "n1");
        run(cluster, "n0", "['w', 1, 7], ['w', 2, 7]");
        cluster.runUntil(() -> !batches.matched().isEmpty(), ofSeconds(1));
        cluster.runFor(ofMillis(10));
        JsonNode reads = run(cluster, "n1", "['r', 1, null], ['r', 2, null]");
        return List.of(reads.at("/0/2").toString(), reads.at("/1/2").toString());
    }

    @Claim(page = "challenges/6c.adoc", says = "stops writes from circulating for ever")
    void forwardingEveryWriteNeverEnds() throws Exception {
        assertEquals(0, batchesLongAfterAWrite(start(3, "6c")));
        var node = copyOf("challenges/6c.java").replacing("current == null || write.isNewerThan(current)", "true");
        assertTrue(batchesLongAfterAWrite(start(3, node)) > 0);
    }

    private static int batchesLongAfterAWrite(Cluster<Node> cluster) {
        write(cluster, "n0", 1, 7);
        cluster.runFor(ofSeconds(10));
        var batches = batches(cluster, "n0", "n1");
        cluster.runFor(ofSeconds(1));
        return batches.matched().size();
    }

    @Claim(page = "challenges/6c.adoc", says = "costs memory per key instead of per write")
    void anOutboxKeepsOneWritePerKey() throws Exception {
        assertEquals(1, writesQueuedForOneKey(start(2, "6c")));
        var node = copyOf("challenges/6c.java")
                .replacing("get(peer).put(write.key(), write)", "get(peer).put(write.value(), write)");
        assertEquals(50, writesQueuedForOneKey(start(2, node)));
    }

    private static int writesQueuedForOneKey(Cluster<Node> cluster) {
        var batches = batches(cluster, "n0", "n1");
        cluster.network().isolate("n0");
        write(cluster, "n0", 1, 0);
        for (int value = 1; value <= 50; value++) {
            cluster.runFor(ofMillis(200));
            write(cluster, "n0", 1, value);
        }
        cluster.network().heal();
        cluster.runFor(ofSeconds(10));
        return writesIn(batches.matched().getLast()).size();
    }

    @Claim(page = "challenges/6c.adoc", says = "refuses a peer's batches until it has fetched that peer's whole store")
    void aRestartedNodeShowsAnEffectAloneUnlessItRefusesBatches() throws Exception {
        assertEquals(List.of("null", "20"), causeAndEffectAfterARestart(start(2, "6c")));
        assertEquals(List.of("null", "null"), causeAndEffectAfterARestart(start(2, "6c-hardened")));
        var node = copyOf(variant("6c-hardened")).replacing("!fetchedPeers.contains(sender)", "false");
        assertEquals(List.of("null", "20"), causeAndEffectAfterARestart(start(2, node)));
    }

    private static List<String> causeAndEffectAfterARestart(Cluster<Node> cluster) {
        write(cluster, "n0", 1, 10);
        cluster.runFor(ofSeconds(5));
        cluster.network().drop(message -> message.type().equals("fetch"));
        cluster.crash("n1");
        cluster.restart("n1");
        write(cluster, "n0", 2, 20);
        cluster.runFor(ofSeconds(5));
        return List.of(read(cluster, "n1", 1), read(cluster, "n1", 2));
    }
}
