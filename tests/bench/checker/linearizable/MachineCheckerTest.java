package bench.checker.linearizable;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import bench.checker.linearizable.MachineChecker.Verdict;
import bench.checker.linearizable.Specimen.Add;
import bench.checker.linearizable.Specimen.FifoQueue;
import bench.checker.linearizable.Specimen.Take;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import java.util.Set;
import junit.RecordedHistory;
import org.junit.jupiter.api.Test;

final class MachineCheckerTest {
    private static final long MILLISECOND = 1_000_000;

    private final RecordedHistory<Record> recorded = new RecordedHistory<>();
    private long now;

    private record TakeFromOtherQueue() {}

    private static final class TwoQueues extends FifoQueue {
        @Override
        public Object key(Record request) {
            return request instanceof TakeFromOtherQueue ? "easy" : "hard";
        }
    }

    private void completed(Record request, Object reply) {
        recorded.add("c1", request, reply, now, now + MILLISECOND);
        now += 2 * MILLISECOND;
    }

    private String failure(StateMachine<?, Record> machine) {
        return assertThrows(AssertionError.class, () -> recorded.assertLinearizable(machine))
                .getMessage();
    }

    /** No order of twenty timeouts explains the reply. */
    private void recordHardViolation() {
        for (int value = 0; value < 20; value++) {
            recorded.addUnknown("c2", new Add(value), now);
        }
        completed(new Take(), -1);
    }

    @Test
    void aViolationShowsTheContradictionTheOrderAndTheState() {
        completed(new Add(1), true);
        completed(new Take(), 1);
        completed(new Add(2), true);
        completed(new Take(), 1);
        assertEquals("""
            client c1's Take[] -> 1 cannot be linearized
            These operations contradict each other:
              client c1, 0.002 s to 0.003 s: Take[] -> 1
              client c1, 0.006 s to 0.007 s: Take[] -> 1
            The longest order that fits:
              client c1, 0.000 s to 0.001 s: Add[value=1] -> true
              client c1, 0.002 s to 0.003 s: Take[] -> 1
              client c1, 0.004 s to 0.005 s: Add[value=2] -> true
            State after that order: [2]
            Expected in that state: Take[] -> 2\
            """, failure(new FifoQueue()));
    }

    @Test
    void aHardKeyIsUndecidedAndHidesNoViolation() {
        var checker = new MachineChecker<>(new TwoQueues(), 100_000);
        recordHardViolation();
        assertEquals(Verdict.UNDECIDED, checker.verdict(recorded.history()));
        assertEquals(
                Set.of("nonlinearizable"), checker.check(recorded.history()).undecided());

        completed(new TakeFromOtherQueue(), 7);
        assertTrue(failure(new TwoQueues()).startsWith("key easy: "));
    }

    @Test
    void anUndecidedHistoryFailsTheTestUntilAHintDecidesIt() {
        recordHardViolation();
        String message = failure(new FifoQueue() {
            @Override
            public Duration timeLimit() {
                return Duration.ZERO;
            }
        });
        assertTrue(
                message.startsWith("the checker gave up: the history has") && message.contains("time limit of 0 s"),
                message);
        assertTrue(failure(new Specimen.HintedQueue()).contains("No order explains this reply"));
    }

    @Test
    void aStoreWithManyClientsAndTimeoutsIsDecided() {
        Specimen<?, ?> store = Specimen.store(random -> "<" + random.nextInt() + ">");
        var checker = new MachineChecker<>(store.machine(), Linearization.PATIENCE / 20);
        assertEquals(Verdict.LINEARIZABLE, checker.verdict(store.history(new Random(1), 500, 10, 0.2, 0)));
        assertEquals(Verdict.NOT_LINEARIZABLE, checker.verdict(store.history(new Random(1), 500, 10, 0.2, 0.01)));
    }

    @Test
    void aCallThatThrowsMayHaveTakenEffect() {
        assertThrows(
                IOException.class,
                () -> recorded.call(new Add(1), () -> {
                    throw new IOException("timeout");
                }));
        assertEquals("this history proves nothing: no operation succeeded", failure(new FifoQueue()));
        recorded.call(new Take(), () -> false);
        recorded.call(new Take(), () -> 1);
        recorded.assertLinearizable(new FifoQueue());
    }

    @Test
    void aViolationListsTheTimeoutsThatDoNotExplainIt() {
        recorded.addUnknown("c2", new Add(1), now);
        completed(new Take(), 2);
        assertTrue(failure(new FifoQueue()).endsWith("client c2, 0.000 s onwards: Add[value=1] -> outcome unknown"));
    }

    @Test
    void aViolationTellsApartCloseTimesAndRepliesThatPrintAlike() {
        recorded.add("c1", new Add(1), true, 0, 2_000);
        recorded.add("c1", new Take(), "1", 5_000, 8_000);
        String message = failure(new FifoQueue());
        assertTrue(message.contains("0.000005 s to 0.000008 s: Take[] -> 1"), message);
        assertTrue(message.endsWith("Take[] -> 1 (this Integer does not equal the actual String)"), message);
    }

    @Test
    void aStepThatThrowsIsReportedWithItsRequestAndState() {
        var partial = new FifoQueue() {
            @Override
            public Step<List<Integer>> step(List<Integer> queue, Record request) {
                return Step.of(queue, queue.getFirst());
            }
        };
        completed(new Take(), false);
        var rejected = assertThrows(IllegalArgumentException.class, () -> recorded.assertLinearizable(partial));
        assertTrue(rejected.getMessage().contains("NoSuchElementException for Take[] in the state []"));
    }
}
