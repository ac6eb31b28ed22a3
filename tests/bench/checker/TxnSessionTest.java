package bench.checker;

import static bench.checker.TxnHistory.text;
import static bench.checker.TxnHistory.warnings;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import org.junit.jupiter.api.Test;

/** What a process has seen replaced it must not read again, however little the model asks. */
class TxnSessionTest {
    private static final String RC = "read-committed";

    private final TxnHistory history = new TxnHistory();

    private void assertWarns(String... anomalies) {
        assertEquals(List.of(anomalies), warnings(history.registers(RC)));
    }

    @Test
    void itsOwnWriteIsGone() {
        history.ok(0, "[w 1 1]").ok(1, "[r 1 1]").ok(0, "[r 1 nil]");
        assertWarns("nonmonotonic-read");
        assertEquals(
                "process 0's [[r 1 nil]] at 0.004 s read key 1 = nil again, although the same client had written 1 in"
                        + " between, in process 0's [[w 1 1]] at 0.000 s",
                text(history.registers(RC)));
    }

    @Test
    void whatItWroteOverIsBack() {
        history.ok(1, "[w 1 1]").ok(0, "[r 1 1] [w 1 2]").ok(0, "[r 1 1]");
        assertWarns("nonmonotonic-read");
    }

    @Test
    void whatItSawReplacedIsBack() {
        history.together("[w 1 1]", "[w 1 2]").ok(0, "[r 1 1]").ok(0, "[r 1 2]").ok(0, "[r 1 1]");
        assertWarns("nonmonotonic-read");
        assertEquals(
                "process 0's [[r 1 1]] at 0.008 s read key 1 = 1 again, although the same client had read 2 in"
                        + " between, in process 0's [[r 1 2]] at 0.006 s",
                text(history.registers(RC)));
    }

    /** Which of two writes wins that did not know of each other is for the nodes to say, and the clock need not agree. */
    @Test
    void anothersWriteMayWinThoughItWasAcknowledgedBefore() {
        history.ok(1, "[w 1 1]").ok(0, "[w 1 2]").ok(0, "[r 1 1]");
        assertWarns();
    }

    @Test
    void anotherProcessMayStillSeeWhatWasReplaced() {
        history.ok(0, "[w 1 1]")
                .ok(1, "[r 1 1]")
                .ok(0, "[w 1 2]")
                .ok(0, "[r 1 2]")
                .ok(1, "[r 1 1]");
        assertWarns();
    }

    @Test
    void aWriteThatIsNotAcknowledgedMayBeGone() {
        history.fail(0, "[w 1 1]").ok(1, "[r 1 nil]").ok(0, "[r 1 nil]").info(0, "[w 1 2]");
        assertWarns();
    }

    /** Serializable says what is allowed: to read what was true once. */
    @Test
    void whoAsksForSnapshotsMayGetOldOnes() {
        history.ok(0, "[w 1 1]").ok(1, "[r 1 1]").ok(0, "[r 1 nil]");
        assertEquals(List.of(), warnings(history.registers("serializable")));
        assertEquals(List.of(), warnings(history.registers("snapshot-isolation")));
    }

    @Test
    void listsThatLoseWhatWasAppended() {
        history.ok(0, "[append 1 1]").ok(1, "[r 1 [1]]").ok(0, "[r 1 []]");
        assertEquals(List.of("nonmonotonic-read"), warnings(history.lists(RC)));
    }

    @Test
    void listsThatGrow() {
        history.ok(0, "[append 1 1]").ok(1, "[append 1 2]").ok(0, "[r 1 [1 2]]").ok(0, "[r 1 [1 2]]");
        assertEquals(List.of(), warnings(history.lists(RC)));
    }

    @Test
    void listsThatShrink() {
        history.together("[append 1 1]")
                .together("[append 1 2]")
                .ok(0, "[r 1 [1 2]]")
                .ok(0, "[r 1 [1]]");
        assertEquals(List.of("nonmonotonic-read"), warnings(history.lists(RC)));
        assertEquals(
                "process 0's [[r 1 [1]]] at 0.006 s read key 1 = [1], although the same client had read [1 2] earlier,"
                        + " in process 0's [[r 1 [1 2]]] at 0.004 s",
                text(history.lists(RC)));
    }

    @Test
    void listsWithoutWhatTheReaderAppended() {
        history.ok(1, "[append 1 9]").ok(0, "[append 1 1]").ok(0, "[r 1 [9]]").ok(1, "[r 1 [9 1]]");
        assertEquals(List.of("nonmonotonic-read"), warnings(history.lists(RC)));
        assertTrue(text(history.lists(RC)).contains("= [9], although the same client had appended 1 earlier"));
    }

    @Test
    void anotherProcessMayStillSeeAShorterList() {
        history.ok(0, "[append 1 1]").ok(0, "[append 1 2]").ok(1, "[r 1 [1]]").ok(0, "[r 1 [1 2]]");
        history.ok(1, "[r 1 [1]]").ok(1, "[append 1 3]").ok(1, "[r 1 [1 2 3]]");
        assertEquals(List.of(), warnings(history.lists(RC)));
    }
}
