package bench.checker;

import bench.checker.kafka.KafkaAction.Assign;
import bench.checker.kafka.KafkaAction.Poll;
import bench.checker.kafka.KafkaAction.Polled;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** What Jepsen does not look for: committed offsets, and logs that differ in the end. */
final class KafkaWarningsTest extends KafkaHistory {
    @Test
    void warnsOfCommittedOffsetsThatGoBack() {
        sends(0, 1, 0);
        sends(0, 2, 1);
        polls(1, 0, 1, 1, 2);
        listed(1, 0);
        assertWarns("committed-offset-backwards");
        assertFirst("process 1 at 0.007 s listed committed offset 0 for key k, but offset 1 was already committed");
    }

    @Test
    void warnsOfACommittedOffsetThatIsForgotten() {
        sends(0, 1, 0);
        polls(1, 0, 1);
        recorder.done(1, new Assign(List.of("k"), false, null), new Assign(List.of("k"), false, Map.of()));
        assertWarns("committed-offset-backwards");
    }

    @Test
    void letsAnotherProcessSeeAnOlderCommittedOffset() {
        sends(0, 1, 0);
        polls(1, 0, 1);
        listed(1, 0);
        recorder.done(2, new Assign(List.of("k"), false, null), new Assign(List.of("k"), false, Map.of()));
        assertClean();
    }

    @Test
    void warnsOfACommitThatIsNotListedInTheEnd() {
        sends(0, 1, 0);
        polls(1, 0, 1);
        recorder.inTheEnd().done(2, new Assign(List.of("k"), false, null), new Assign(List.of("k"), false, Map.of()));
        assertWarns("committed-offset-unseen");
        assertFirst("process 1 at 0.003 s committed offset 0 for key k, but after the quiet period process 2 at 0.005 s"
                + " still listed no committed offset");
    }

    @Test
    void warnsOfAnOlderCommitThatIsListedInTheEnd() {
        sends(0, 1, 0);
        sends(0, 2, 1);
        polls(1, 0, 1, 1, 2);
        polls(2, 0, 1);
        recorder.inTheEnd();
        listed(3, 1);
        assertClean();
        listed(4, 0);
        assertWarns("committed-offset-unseen");
    }

    @Test
    void doesNotRequireTheCommitsOfTheFinalPollsToBeListed() {
        sends(0, 1, 0);
        sends(0, 2, 1);
        polls(1, 0, 1);
        recorder.inTheEnd();
        polls(2, 0, 1, 1, 2);
        listed(3, 0);
        assertClean();
    }

    @Test
    void requiresNothingOfAFinalListThatFailedOrWasNotRecorded() {
        sends(0, 1, 0);
        polls(1, 0, 1);
        var list = new Assign(List.of("k"), false, null);
        recorder.inTheEnd().invoke(2, list).fail(2, list);
        assigned(3, "k");
        assertClean();
    }

    @Test
    void warnsOfACommittedOffsetBeyondTheEnd() {
        sends(0, 1, 0);
        polls(1, 0, 1);
        listed(2, 1);
        assertWarns("committed-offset-beyond-end");
    }

    @Test
    void warnsOfACommittedOffsetThatIsSentOnlyLater() {
        sends(0, 1, 0);
        listed(2, 1);
        sends(0, 2, 1);
        recorder.invoke(3, send(3)).info(3, send(3));
        polls(1, 0, 1, 1, 2);
        assertWarns("committed-offset-beyond-end");
    }

    @Test
    void letsAnOffsetBeCommittedWhileItsSendIsUnderWay() {
        sends(0, 1, 0);
        recorder.invoke(0, send(2));
        listed(2, 1);
        recorder.ok(0, sent(2, 1));
        polls(1, 0, 1, 1, 2);
        assertClean();
    }

    @Test
    void doesNotKnowTheEndOfALogWithASendOfUnknownOutcome() {
        sends(0, 1, 0);
        recorder.invoke(3, send(2)).info(3, send(2));
        polls(1, 0, 1);
        listed(2, 1);
        assertClean();
    }

    @Test
    void warnsOfAnEmptyListForAKeyWithoutMessages() {
        polls(1);
        assertWarns("only-empty-polls");
        sends(0, 1, 0);
        polls(1, 0, 1);
        assertClean();
    }

    private void pollsFromTheBeginning(int process, int... pairs) {
        var assign = new Assign(List.of("k"), true, null);
        recorder.done(process, assign, assign);
        polls(process, pairs);
    }

    @Test
    void warnsOfALogThatEndsEarlierForSome() {
        sends(0, 1, 0);
        sends(0, 2, 1);
        pollsFromTheBeginning(1, 0, 1, 1, 2);
        pollsFromTheBeginning(2, 0, 1);
        recorder.done(2, ASK, new Poll(new Polled(Map.of())));
        assertWarns("diverged");
        assertFirst("the final polls differ: process 1 at 0.007 s polled key k up to offset 1, but process 2 at 0.013 s"
                + " received nothing after offset 0");
        polls(2, 1, 2); // it was only late
        assertClean();
    }

    @Test
    void doesNotMindWhoIsStillReadingAtTheEndOrHasReadBeforeIt() {
        sends(0, 1, 0);
        pollsFromTheBeginning(3, 0, 1);
        recorder.done(3, ASK, new Poll(new Polled(Map.of())));
        sends(0, 2, 1);
        pollsFromTheBeginning(1, 0, 1, 1, 2);
        pollsFromTheBeginning(2, 0, 1);
        assertClean();
    }
}
