package bench.checker.linearizable;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import bench.checker.EveryOrder;
import bench.checker.linearizable.Linearization.Linearizable;
import bench.checker.linearizable.Linearization.Misfit;
import bench.checker.linearizable.Linearization.Undecided;
import bench.checker.linearizable.Register.Change;
import bench.checker.linearizable.Register.Content;
import bench.checker.linearizable.Register.Has;
import bench.checker.linearizable.Register.HasNot;
import bench.checker.linearizable.Register.Set;
import bench.checker.linearizable.Register.Step;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import testing.FullRun;

/** What is settled before the search makes no difference to what it finds. */
final class UnknownWritesTest {
    private static final int HISTORIES = 100_000;
    private static final int CALLS = 6;

    private static final List<Step> STEPS = List.of(
            new Set(1),
            new Set(2),
            new Set(3),
            new Has(1),
            new Has(2),
            new Has(3),
            new HasNot(1),
            new Change(1, 2),
            new Change(2, 3),
            new Change(3, 1),
            new Set(null),
            new Has(null),
            new Change(null, 1),
            new Change(1, null));

    private static List<Call<Step>> draw(Random random) {
        var times = new ArrayList<>(IntStream.range(0, 2 * CALLS).boxed().toList());
        var calls = new ArrayList<Call<Step>>();
        while (!times.isEmpty()) {
            int start = times.removeFirst();
            int end = times.remove(random.nextInt(Math.min(3, times.size())));
            var step = STEPS.get(random.nextInt(STEPS.size()));
            calls.add(new Call<>(step, start, random.nextInt(3) == 0 ? Call.NEVER : end));
        }
        return calls;
    }

    @Test
    @FullRun
    void whatIsSettledChangesNoVerdict() {
        var random = new Random(1);
        int wrong = 0;
        for (int i = 0; i < HISTORIES; i++) {
            var calls = draw(random);
            var all = new EveryOrder<>(new Register(), calls);
            if (!(UnknownWrites.search(calls, Linearization.PATIENCE)
                    instanceof Misfit<Content>(int call, var states))) {
                assertEquals(-1, all.misfit(), calls::toString);
                continue;
            }
            assertEquals(all.misfit(), call, calls::toString);
            assertTrue(states.containsAll(all.statesAt(calls.get(call).end())), () -> calls + ": " + states);
            wrong++;
        }
        assertTrue(wrong > HISTORIES / 10 && wrong < HISTORIES * 9 / 10, wrong + " are wrong");
    }

    @Test
    void thousandsAreDecidedThoughOneInTwentyIsOfUnknownOutcome() {
        var calls = new ArrayList<Call<Step>>();
        for (int value = 0; value < 2_000; value++) {
            boolean isUnknown = value % 10 == 0;
            calls.add(new Call<>(new Set(value), 4 * value, isUnknown ? Call.NEVER : 4 * value + 1));
            if (value % 20 != 0) calls.add(new Call<>(new Has(value), 4 * value + 2, 4 * value + 3));
        }
        long little = Linearization.PATIENCE / 1_000;
        assertEquals(new Linearizable<>(), UnknownWrites.search(calls, little));
        assertEquals(new Undecided<>(), new Linearization<>(new Register(), calls, little).search());
    }
}
