package bench.checker;

import static bench.checker.TxnHistory.failures;
import static bench.checker.TxnHistory.text;
import static bench.checker.TxnHistory.warnings;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import bench.checker.txn.ConsistencyModels;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Who sees an effect must see what comes with it; how much that is depends on the model. */
class TxnVisibilityTest {
    private static final String RC = "read-committed";
    private static final String MAV = "monotonic-atomic-view";
    private static final String RA = "read-atomic";
    private static final String CAUSAL = "causal-cerone";
    private static final String SESSION = "strong-session-causal";
    private static final String SI = "snapshot-isolation";

    private static final String VANISHES = "observed-transaction-vanishes";
    private static final String FRACTURED = "fractured-read";
    private static final String UNCAUSAL = "causality-violation";
    private static final String UNCAUSAL_IN_SESSION = "causality-violation-process";

    /** So many that each cannot look at all before it. */
    private static final int LONG = 1_050;

    private final TxnHistory history = new TxnHistory();

    private void assertHolds(String... models) {
        for (var model : models) {
            assertEquals(List.of(), failures(history.registers(model)), model);
            assertEquals(List.of(), warnings(history.registers(model)), model);
        }
    }

    private void assertFails(String model, String anomaly) {
        assertEquals(List.of(anomaly), failures(history.registers(model)), model);
    }

    private void assertListsFail(String model, String anomaly) {
        assertEquals(List.of(anomaly), failures(history.lists(model)), model);
    }

    // ---- monotonic atomic view ----

    @Test
    void whatWasThereIsGone() {
        history.together("[w 1 1] [w 2 1]", "[r 2 1] [r 1 nil]");
        assertHolds(RC);
        for (var model : List.of(MAV, RA, CAUSAL, SESSION)) assertFails(model, VANISHES);
        assertEquals(
                "T1 = process 100's [[w 1 1], [w 2 1]] at 0.000 s, T2 = process 101's [[r 2 1], [r 1 nil]] at 0.001 s."
                        + " T1 < T2, because T2 read key 2 = 1, which T1 wrote; but T2 < T1, because T2 then read key 1"
                        + " = nil, before T1 wrote 1: a contradiction!",
                text(history.registers(MAV)));
    }

    @Test
    void anOlderVersionIsBackInPlaceOfOneThatFollowedIt() {
        history.ok(0, "[w 1 1]").together("[r 1 1] [w 1 2] [w 2 2]", "[r 2 2] [r 1 1]");
        assertHolds(RC);
        assertFails(MAV, VANISHES);
    }

    /** Whichever was written later, one of the two readers went back. */
    @Test
    void eachOfTwoIsSeenToReplaceTheOther() {
        history.together("[w 1 1] [w 2 1] [w 3 1]", "[w 1 2] [w 2 2] [w 4 2]", "[r 3 1] [r 1 2]", "[r 4 2] [r 2 1]");
        assertHolds(RC);
        assertFails(MAV, VANISHES);
    }

    @Test
    void aNewerVersionMayHaveReplacedWhatWasSeen() {
        history.together("[w 1 1] [w 2 1]", "[w 1 2]", "[r 2 1] [r 1 2]", "[r 1 2] [r 2 1]");
        assertHolds(SI);
    }

    // ---- read atomic ----

    @Test
    void aTransactionArrivesBetweenTwoReads() {
        history.together("[w 1 1] [w 2 1]", "[r 1 nil] [r 2 1]");
        assertHolds(RC, MAV);
        for (var model : List.of(RA, CAUSAL, SESSION)) assertFails(model, FRACTURED);
        assertEquals(
                "T1 = process 100's [[w 1 1], [w 2 1]] at 0.000 s, T2 = process 101's [[r 1 nil], [r 2 1]] at 0.001 s."
                        + " T1 < T2, because T2 read key 2 = 1, which T1 wrote; but T2 < T1, because T2 read key 1 ="
                        + " nil, before T1 wrote 1: a contradiction!",
                text(history.registers(RA)));
    }

    @Test
    void halfOfEachOfTwo() {
        history.together("[w 1 1] [w 2 1]", "[w 1 2] [w 2 2]", "[r 1 1] [r 2 2]");
        assertHolds(RC, MAV);
        assertFails(RA, FRACTURED);
    }

    @Test
    void wholeTransactionsInAnyOrder() {
        history.together("[w 1 1] [w 2 1]", "[w 1 2] [w 2 2]", "[r 1 1] [r 2 1]", "[r 2 2] [r 1 2]", "[r 1 nil]");
        assertHolds(CAUSAL);
    }

    // ---- causal ----

    @Test
    void anAnswerIsSeenWithoutItsQuestion() {
        history.together("[w 1 1]", "[r 1 1] [w 2 2]", "[r 1 nil] [r 2 2]");
        assertHolds(RC, MAV, RA);
        assertFails(CAUSAL, UNCAUSAL);
        assertFails(SESSION, UNCAUSAL);
        assertEquals(
                "T1 = process 100's [[w 1 1]] at 0.000 s, T2 = process 101's [[r 1 1], [w 2 2]] at 0.001 s, T3 ="
                    + " process 102's [[r 1 nil], [r 2 2]] at 0.002 s. T1 < T2, because T2 read key 1 = 1, which T1"
                    + " wrote; T2 < T3, because T3 read key 2 = 2, which T2 wrote; but T3 < T1, because T3 read key 1"
                    + " = nil, before T1 wrote 1: a contradiction!",
                text(history.registers(CAUSAL)));
    }

    @Test
    void anAnswerOfWhoHadNotReadTheQuestion() {
        history.together("[w 1 1]", "[r 1 nil] [w 2 2]", "[r 1 nil] [r 2 2]");
        assertHolds(CAUSAL, SESSION);
    }

    @Test
    void aVersionIsBackThatACauseHadReplaced() {
        history.together("[w 1 1]", "[r 1 1] [w 1 2]", "[r 1 2] [w 2 3]", "[r 2 3] [r 1 1]");
        assertHolds(RC, MAV, RA);
        assertFails(CAUSAL, UNCAUSAL);
    }

    /**
     * Of a ring of writes each must have been there before the next, by a reader who knows of it. An order of the transactions
     * that is looked for step by step meets one of these at a time.
     */
    @ParameterizedTest
    @ValueSource(ints = {2, 3, 4, 12, 100})
    void eachOfManyWinsOverTheNextForSomebodyWhoKnowsOfBoth(int writers) {
        var transactions = new ArrayList<String>();
        for (int i = 0; i < writers; i++) transactions.add("[w 1 %d] [w %d 1]".formatted(i, 1000 + i));
        for (int i = 0; i < writers; i++) transactions.add("[r %d 1] [w %d 1]".formatted(1000 + i, 2000 + i));
        for (int i = 0; i < writers; i++) transactions.add("[r %d 1] [r 1 %d]".formatted(2000 + i, (i + 1) % writers));
        history.together(transactions.toArray(String[]::new));
        assertHolds(RC, MAV, RA);
        assertFails(CAUSAL, UNCAUSAL);
    }

    @Test
    void oneOfTwoWinsForAllWhoKnowOfBoth() {
        history.together(
                "[w 1 1] [w 3 1]",
                "[w 1 2] [w 4 2]",
                "[r 3 1] [w 5 1]",
                "[r 4 2] [w 6 2]",
                "[r 5 1] [r 1 2]",
                "[r 6 2] [r 1 2]",
                "[r 5 1] [r 1 1]",
                "[r 8 nil] [w 9 1]",
                "[r 9 nil] [w 8 1]");
        assertHolds(CAUSAL, SESSION);
    }

    /** However long the chains are by which two readers know of both. */
    @Test
    void eachOfTwoWinsForSomebodyFarAway() {
        int length = 2500;
        var transactions = new ArrayList<String>();
        for (int writer = 1; writer <= 2; writer++) {
            int link = 10_000 * writer;
            transactions.add("[w 1 %d] [w %d 1]".formatted(writer, link));
            for (int i = 0; i < length; i++) transactions.add("[r %d 1] [w %d 1]".formatted(link + i, link + i + 1));
            transactions.add("[r %d 1] [r 1 %d]".formatted(link + length, 3 - writer));
        }
        history.together(transactions.toArray(String[]::new));
        assertFails(CAUSAL, UNCAUSAL);
    }

    /** Its answer is missing, but somebody has seen what it wrote. */
    @Test
    void aClientsLastTransactionArrivesBeforeItsFirst() {
        history.begin(1, "[r 2 1] [r 1 nil]")
                .ok(0, "[w 1 1]")
                .info(0, "[w 2 1]")
                .end(1, "[r 2 1] [r 1 nil]");
        assertHolds(CAUSAL);
        assertFails(SESSION, UNCAUSAL_IN_SESSION);
    }

    /** Snapshots may be old, so the plain model knows no clients. */
    @Test
    void aClientMissesWhatItHadWrittenItself() {
        history.ok(0, "[w 1 1]").ok(1, "[r 1 1]").ok(0, "[r 1 nil]");
        assertEquals(List.of(), failures(history.registers(CAUSAL)));
        assertHolds(SI);
        assertFails(SESSION, UNCAUSAL_IN_SESSION);
    }

    @Test
    void aClientsTransactionsArriveInTheWrongOrder() {
        history.ok(0, "[w 1 1]").ok(0, "[w 2 2]").ok(1, "[r 2 2] [r 1 nil]");
        assertHolds(CAUSAL);
        assertFails(SESSION, UNCAUSAL_IN_SESSION);
    }

    @Test
    void twoClientsTransactionsMayArriveInAnyOrder() {
        history.ok(0, "[w 1 1]").ok(2, "[w 2 2]").ok(1, "[r 2 2] [r 1 nil]");
        assertHolds(SESSION);
    }

    /** It may take effect at any time, also after what its client did next. */
    @Test
    void aClientNeedNotSeeItsWriteOfUnknownOutcome() {
        history.info(0, "[w 1 1]").ok(0, "[r 1 nil]").ok(1, "[r 1 1]");
        assertHolds(SESSION, "strong-session-serializable");
    }

    @Test
    void aSessionGoesOnPastATransactionOfUnknownOutcome() {
        history.ok(0, "[w 1 1]").info(0, "[w 3 1]").ok(0, "[w 2 2]").ok(1, "[r 2 2] [r 1 nil]");
        assertFails(SESSION, UNCAUSAL_IN_SESSION);
    }

    // ---- long histories ----

    /** A chain of transactions, each of which misses one of so many early writes that none of them knows of. */
    private void lagBehind(int writes) {
        for (int key = 100; key < 100 + writes; key++) history.ok(1, "[w %d 1]".formatted(key));
        history.ok(0, "[w 1 0]");
        for (int i = 0; i < LONG; i++)
            history.ok(0, "[r %d nil] [r 1 %d] [w 1 %d]".formatted(100 + i % writes, i, i + 1));
    }

    @Test
    void aReplicaThatLagsForLongIsDecided() {
        lagBehind(3);
        var findings = history.registersBriefly(SESSION);
        assertEquals(List.of(), findings.anomalies());
        assertNull(findings.vacuous());
        history.ok(0, "[r 102 1]").ok(0, "[r 100 nil]");
        assertFails(SESSION, UNCAUSAL_IN_SESSION);
    }

    @Test
    void whatTakesTooLongToTellIsNoPass() {
        lagBehind(LONG);
        var findings = history.registersBriefly(SESSION);
        assertEquals(List.of(), findings.anomalies());
        assertTrue(findings.vacuous().contains(UNCAUSAL), findings.vacuous());
        var possible = ConsistencyModels.leftBy(findings.phenomena(), findings.undecided())
                .possible();
        assertTrue(possible.contains(RA), possible::toString); // as one of the strongest
    }

    @Test
    void whatIsSeenAtFirstHandIsFoundEvenThen() {
        lagBehind(LONG);
        history.ok(2, "[w 5 1] [w 6 1]").ok(3, "[r 5 1] [r 6 nil]");
        history.together("[w 7 1] [w 8 1]", "[w 7 2] [w 8 2]", "[r 7 1] [r 8 2]");
        assertEquals(List.of(VANISHES, FRACTURED), failures(history.registersBriefly(RA)));
    }

    // ---- lists ----

    @Test
    void listsShowWhichVersionIsTheOlder() {
        history.together("[append 1 1]", "[append 1 2] [append 2 2]", "[r 2 [2]] [r 1 [1]]", "[r 1 [1 2]]");
        assertEquals(List.of(), failures(history.lists(RC)));
        assertListsFail(MAV, VANISHES);
        assertEquals(
                "T1 = process 101's [[append 1 2], [append 2 2]] at 0.001 s, T2 = process 102's [[r 2 [2]], [r 1 [1]]]"
                        + " at 0.002 s. T1 < T2, because T2 read key 2 = [2], and 2 was appended by T1; but T2 <"
                        + " T1, because T2 then read key 1 = [1], before T1 appended 2: a contradiction!",
                text(history.lists(MAV)));
    }

    @Test
    void aListWithWhatCameLaterToo() {
        history.together("[append 1 1] [append 2 1]", "[append 1 2]", "[r 2 [1]] [r 1 [1 2]]", "[r 1 [1]] [r 2 [1]]");
        for (var model : List.of(MAV, RA, CAUSAL, SI)) assertEquals(List.of(), failures(history.lists(model)), model);
    }

    /** The node may have taken the later list whole, and nothing else of what made the earlier one. */
    @Test
    void whoAppendedEarlierElementsIsACauseOnly() {
        history.together("[append 1 1] [append 2 1]", "[append 1 2]", "[r 1 [1 2]] [r 2 []]");
        for (var model : List.of(RC, MAV, RA)) assertEquals(List.of(), failures(history.lists(model)), model);
        assertListsFail(CAUSAL, UNCAUSAL);
        assertEquals(
                "T1 = process 100's [[append 1 1], [append 2 1]] at 0.000 s, T2 = process 102's [[r 1 [1 2]], [r 2 []]]"
                        + " at 0.002 s. T1 < T2, because T2 read key 1 = [1 2], to which T1 had appended; but T2 < T1,"
                        + " because T2 read key 2 = [], before T1 appended 1: a contradiction!",
                text(history.lists(CAUSAL)));
    }

    // ---- beside Maelstrom ----

    /** Maelstrom finds these itself where a model forbids all cycles with one anti-dependency. */
    @Test
    void whatMaelstromNamesIsNotToldTwice() {
        history.together("[w 1 1] [w 2 1]", "[r 2 1] [r 1 nil]");
        Findings findings = history.registers(SI);
        assertEquals(List.of("G-single-item"), failures(findings));
        assertEquals(List.of(), warnings(findings));
        assertEquals(
                List.of(MAV), ConsistencyModels.leftBy(findings.phenomena()).ruledOut());
    }
}
