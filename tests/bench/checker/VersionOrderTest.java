package bench.checker;

import static bench.checker.TxnHistory.failures;
import static bench.checker.TxnHistory.text;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import bench.history.Installation;
import bench.run.Arguments;
import bench.run.Limits;
import bench.run.Simulation;
import bench.run.Trial;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import node.Node;
import node.Request;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;

/** What can be known of the order in which registers were written beyond what Maelstrom knows. */
class VersionOrderTest {
    private static final String RU = "read-uncommitted";
    private static final String SERIALIZABLE = "serializable";
    private static final String SESSION = "strong-session-serializable";
    private static final String STRICT = "strict-serializable";

    private final TxnHistory history = new TxnHistory();

    private void assertViolates(String model, String... anomalies) {
        TxnHistory.assertFailsOnlyHere(history.registers(model), anomalies);
    }

    // ---- in time ----

    @Test
    void aStaleReadIsAgainstRealTime() {
        history.ok(0, "[w 1 1]").ok(1, "[w 1 2]").ok(2, "[r 1 1]");
        assertViolates(SESSION);
        assertViolates(STRICT, "G-single-item-realtime");
        assertEquals(
                "T1 = process 1's [[w 1 2]] at 0.002 s, T2 = process 2's [[r 1 1]] at 0.004 s. T1 < T2, because T1"
                    + " completed 0.001 s before T2 was invoked; but T2 < T1, because T2 read key 1 = 1, and T1 wrote"
                    + " 2 after 1 (the key held 1 when process 0's [[w 1 1]] at 0.000 s completed, and 2 later, in"
                    + " process 1's [[w 1 2]] at 0.002 s): a contradiction!",
                text(history.registers(STRICT)));
    }

    @Test
    void aReadOfEitherOfTwoWritesUnderWayIsNot() {
        history.together("[w 1 1]", "[w 1 2]").ok(1, "[r 1 1]");
        assertViolates(STRICT);
    }

    @Test
    void readersShowTheOrderTooInWhichWritesTookEffect() {
        history.begin(0, "[w 1 1]")
                .begin(1, "[w 1 2]")
                .ok(2, "[r 1 1]")
                .ok(3, "[r 1 2]")
                .ok(4, "[r 1 1]");
        assertViolates(SESSION);
        assertViolates(STRICT, "G-single-item-realtime");
    }

    @Test
    void whatAllReadTwiceIsAgainstRealTimeHoweverManyVersionsThereAre() {
        for (int i = 0; i < 6; i++) history.begin(i, "[w 1 " + i + "]");
        for (int round = 0; round < 2; round++) for (int i = 0; i < 6; i++) history.ok(10 + i, "[r 1 " + i + "]");
        assertTrue(failures(history.registers(STRICT)).contains("G-single-item-realtime"));
    }

    /** Either the writes are mixed, or somebody saw an old value. */
    @Test
    void dirtyWritesAreAgainstRealTimeHoweverTheVersionsAreOrdered() {
        dirtyWrites().ok(2, "[r 1 1]").ok(3, "[r 2 2]");
        assertViolates(SESSION);
        assertViolates(STRICT, "G-single-item-realtime");
        assertEquals(
                "T1 = process 100's [[w 1 1], [w 2 1]] at 0.000 s, T2 = process 101's [[w 1 2], [w 2 2]] at 0.001 s."
                    + " T1 < T2, because T2 wrote 2 to key 2 after 1 (the key held 1 when process 100's [[w 1 1], [w 2"
                    + " 1]] at 0.000 s completed, and 2 later, in process 3's [[r 2 2]] at 0.006 s), which T1 wrote;"
                    + " but T2 < T1, because T1 wrote 1 to key 1 after 2 (the key held 2 when process 101's [[w 1 2],"
                    + " [w 2 2]] at 0.001 s completed, and 1 later, in process 2's [[r 1 1]] at 0.004 s), which T2"
                    + " wrote: a contradiction!",
                text(history.registers(STRICT)));
    }

    @Test
    void writesThatAreSeenInOneOrderAreNot() {
        dirtyWrites().ok(2, "[r 1 2]").ok(3, "[r 2 2]");
        assertViolates(STRICT);
    }

    // ---- of a process ----

    @Test
    void dirtyWritesAreAgainstTheOrderOfAProcess() {
        dirtyWrites().ok(5, "[r 1 2]").ok(5, "[r 1 1]").ok(5, "[r 2 1]").ok(5, "[r 2 2]");
        assertViolates(SERIALIZABLE);
        assertViolates(SESSION, "causality-violation-process");
    }

    @Test
    void aProcessThatReadsAnOldValueAfterANewOneHasGoneBack() {
        history.together("[w 1 1]", "[w 1 2]").ok(5, "[r 1 1]").ok(5, "[r 1 2]").ok(5, "[r 1 1]");
        assertViolates(SERIALIZABLE);
        assertViolates(SESSION, "causality-violation-process");
    }

    /** Who wrote the newer value is no cause for the last reader: somebody only wrote over something else of it. */
    @Test
    void aProcessShowsWhichValueIsTheNewer() {
        history.together("[w 1 1]", "[w 1 2] [w 2 1]", "[w 2 2] [w 3 1]", "[r 3 1] [r 1 1]")
                .ok(5, "[r 1 1]")
                .ok(5, "[r 1 2]")
                .installs("n0", 2, 1, 2);
        assertViolates(SERIALIZABLE);
        assertViolates(SESSION, "G-single-item-process");
        assertTrue(text(history.registers(SESSION)).contains(" after 1 (the same client saw 1 in process 5's "));
    }

    @Test
    void twoProcessesMayGoAtTheirOwnPace() {
        history.together("[w 1 1]", "[w 1 2]")
                .ok(5, "[r 1 1]")
                .ok(5, "[r 1 2]")
                .ok(6, "[r 1 1]")
                .ok(6, "[r 1 2]");
        assertViolates(SESSION);
    }

    // ---- as declared ----

    private TxnHistory dirtyWrites() {
        return history.together("[w 1 1] [w 2 1]", "[w 1 2] [w 2 2]");
    }

    @Test
    void dirtyWritesAreSeenWhereANodeDeclaresTheirOrder() {
        dirtyWrites();
        assertViolates(RU);
        history.installs("n0", 1, 1, 2).installs("n0", 2, 2, 1);
        assertViolates(RU, "G0");
        assertEquals(
                "T1 = process 100's [[w 1 1], [w 2 1]] at 0.000 s, T2 = process 101's [[w 1 2], [w 2 2]] at 0.001 s."
                    + " T1 < T2, because T2 wrote 2 to key 1 over 1 (according to the log of n0), which T1 wrote; but"
                    + " T2 < T1, because T1 wrote 1 to key 2 over 2 (according to the log of n0), which T2 wrote: a"
                    + " contradiction!",
                text(history.registers(RU)));
    }

    @Test
    void nodesNeedNotInstallEveryVersion() {
        dirtyWrites()
                .installs("n0", 1, 1, 2)
                .installs("n1", 1, 2)
                .installs("n1", 2, 1, 2)
                .installs("n0", 2, 2);
        assertViolates(RU);
    }

    @Test
    void aNodeThatPutsAnOldVersionBackDeclaresNoOrder() {
        dirtyWrites().installs("n0", 1, 1, 2).installs("n0", 2, 1, 2, 1);
        assertViolates(RU);
    }

    @Test
    void aNodeMayForgetWhatItHadInAnEarlierLife() {
        dirtyWrites().installs("n0", 1, 1, 2).installs("n0", 2, 2).installs("n0 in incarnation 2", 2, 1);
        assertViolates(RU);
    }

    @Test
    void nodesThatInstallInDifferentOrdersContradictOneAnother() {
        dirtyWrites().installs("n0", 1, 1, 2).installs("n1", 1, 2, 1);
        assertViolates(RU, "cyclic-versions");
        assertEquals("key 1: n0 installed 2 over 1, n1 installed 1 over 2", text(history.registers(RU)));
    }

    @Test
    void aNodeThatContradictsWhatATransactionSaw() {
        history.ok(0, "[w 1 1]").ok(0, "[r 1 1] [w 1 2]").installs("n0", 1, 2, 1);
        assertViolates(RU, "cyclic-versions");
    }

    @Test
    void aWriteOverOneThatFailedIsADirtyUpdate() {
        history.ok(0, "[w 1 1]")
                .fail(0, "[w 1 2]")
                .ok(0, "[w 1 3]")
                .ok(0, "[r 1 3]")
                .installs("n0", 1, 1, 2, 3);
        assertViolates("read-committed", "dirty-update");
        assertEquals(
                "n0 installed 3 from process 0's [[w 1 3]] at 0.004 s over 2 from process 0's [[w 1 2]] at 0.002 s,"
                        + " which failed",
                text(history.registers("read-committed")));
    }

    // ---- from a node's log to the history ----

    @Test
    void aLineOfALogSaysWhatWasInstalled() {
        assertEquals(Optional.of(new Installation("n0", 5, "x")), Installation.in("n0", "installed [5, \"x\"]"));
        for (var line : List.of("installed a cache", "installed [5", "installed [5]", "[5, 6]", ""))
            assertEquals(Optional.empty(), Installation.in("n0", line), line);
    }

    private static final class Declaring extends Node {
        private record Txn(List<ArrayNode> txn) implements Request<TxnOk> {}

        private record TxnOk(List<ArrayNode> txn) {}

        private final Map<JsonNode, JsonNode> store = new HashMap<>();

        Declaring() {
            on(Txn.class, m -> {
                for (var step : m.txn()) {
                    if (step.get(0).stringValue().equals("w")) {
                        store.put(step.get(1), step.get(2));
                        log("installed " + List.of(step.get(1), step.get(2)));
                    } else if (store.containsKey(step.get(1))) step.set(2, store.get(step.get(1)));
                }
                return new TxnOk(m.txn());
            });
        }
    }

    @Test
    void whatNodesSayIsPartOfTheHistory() {
        var options = Arguments.parse("-w txn-rw-register --node-count 1 --rate 50 --time-limit 2", List.of());
        var trial = new Trial(options, Limits.NONE);
        var outcome = new Simulation(Declaring::new, trial, 1).run();
        var installations = outcome.history().installations();
        assertTrue(installations.size() > 50, installations::toString);
        assertEquals(new Installation("n0", installations.getFirst().key(), 1), installations.getFirst());
        assertEquals(List.of(), outcome.anomalies());
        assertEquals(List.of(), outcome.log());
    }
}
