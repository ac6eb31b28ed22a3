package bench.checker.linearizable;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import bench.checker.linearizable.MachineChecker.Verdict;
import bench.history.History;
import bench.history.Operation;
import java.math.BigInteger;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.SequencedSet;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Supplier;
import junit.RecordedHistory;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** However a user writes a machine, it gets the right verdict, or a refusal that says what to change. */
final class OrdinaryJavaTest {
    private record Machine<S, Q>(Supplier<S> start, BiFunction<S, Q, Step<S>> steps, Function<Q, Object> keys)
            implements StateMachine<S, Q> {
        Machine(Supplier<S> start, BiFunction<S, Q, Step<S>> steps) {
            this(start, steps, _ -> NO_KEY);
        }

        @Override
        public S initial() {
            return start.get();
        }

        @Override
        public Step<S> step(S state, Q request) {
            return steps.apply(state, request);
        }

        @Override
        public Object key(Q request) {
            return keys.apply(request);
        }
    }

    private record Box(Object content) {}

    private static final class WithoutEquals {}

    /** Its equals forgets the number. */
    private record Forgetful(long number) {
        @Override
        public boolean equals(Object other) {
            return other instanceof Forgetful;
        }

        @Override
        public int hashCode() {
            return 0;
        }
    }

    /** Ways to hold a number. Each call returns a new object, with any type of whole number inside. */
    private enum Form {
        NUMBER(number -> number),
        RECORD(Box::new),
        BYTES(number -> new Box(new byte[] {number.byteValue()})),
        ARRAY(number -> new Object[] {Optional.of(number)}),
        DEQUE(number -> new ArrayDeque<>(List.of(number))),
        SET(number -> new HashSet<>(Set.of(number))),
        MAP(number -> Map.of(number, new int[] {1}));

        private final Function<Number, Object> wrapper;

        Form(Function<Number, Object> wrapper) {
            this.wrapper = wrapper;
        }

        Object of(int number, Random random) {
            List<Number> alike =
                    List.of(number, (long) number, (short) number, BigInteger.valueOf(number), (double) number);
            return wrapper.apply(alike.get(random.nextInt(alike.size())));
        }
    }

    private record Swap(int key, int value) {}

    private final RecordedHistory<Object> history = new RecordedHistory<>();
    private long now;

    private void completed(Object request, Object reply) {
        history.add("a", request, reply, now, now + 1);
        now += 2;
    }

    private void assertSays(Class<? extends Throwable> type, StateMachine<?, Object> machine, String expected) {
        String message =
                assertThrows(type, () -> history.assertLinearizable(machine)).getMessage();
        assertTrue(message.contains(expected), message);
    }

    private void assertRefuses(StateMachine<?, Object> machine, String expected) {
        assertSays(IllegalArgumentException.class, machine, expected);
    }

    @ParameterizedTest
    @EnumSource
    void theFormOfKeysStatesAndRepliesDoesNotChangeTheVerdict(Form form) {
        var random = new Random(1);
        var plain = new Machine<Integer, Swap>(() -> 0, (old, swap) -> Step.of(swap.value(), old), Swap::key);
        var formed = new Machine<Object, Swap>(
                () -> form.of(0, random),
                (old, swap) -> Step.of(form.of(swap.value(), random), old),
                swap -> form.of(swap.key(), random));
        var specimen = new Specimen<>("swap", plain, each -> new Swap(7, each.nextInt(3)), List::of);
        Set<Verdict> seen = new HashSet<>();
        for (int i = 0; i < 100; i++) {
            History<Exchange> original = specimen.history(random, 8, 3, 0.2, 0.3);
            var rewritten = new RecordedHistory<Swap>();
            for (Operation<Exchange> each : original.operations()) {
                Swap swap = (Swap) each.action().request();
                if (each.action().reply() instanceof Integer old) {
                    rewritten.add("c", swap, form.of(old, random), each.startNanos(), each.endNanos());
                } else {
                    rewritten.addUnknown("c", swap, each.startNanos());
                }
            }
            Verdict expected = new MachineChecker<>(plain).verdict(original);
            boolean isValid =
                    new MachineChecker<>(formed).check(rewritten.history()).isValid();
            assertEquals(expected == Verdict.LINEARIZABLE, isValid, original::toString);
            seen.add(expected);
        }
        assertEquals(Set.of(Verdict.LINEARIZABLE, Verdict.NOT_LINEARIZABLE), seen);
    }

    @Test
    void aKeyStateOrReplyWithoutEqualsIsRefusedByName() {
        String cause = ", but " + WithoutEquals.class.getName() + " has no equals";
        completed("get", new WithoutEquals());
        assertRefuses(new Machine<>(() -> 0, Step::of, _ -> List.of(new WithoutEquals())), cause);
        assertRefuses(new Machine<>(() -> new Box(new WithoutEquals()), Step::of), cause);
        assertRefuses(new Machine<>(() -> 0, (state, _) -> Step.of(state, new WithoutEquals())), cause);
    }

    @Test
    void arraysThatTheUserComparesByIdentityAreRefused() {
        record Wrapper(byte[] bytes) {
            @Override
            public boolean equals(Object other) {
                return other instanceof Wrapper wrapper && wrapper.bytes == bytes;
            }

            @Override
            public int hashCode() {
                return 0;
            }
        }
        completed(new byte[] {1}, 0);
        completed(new byte[] {1}, 0);
        assertRefuses(
                new Machine<>(() -> 0, (_, _) -> Step.of(1, 0), bytes -> new Wrapper((byte[]) bytes)),
                "tells them apart");
        assertRefuses(
                new Machine<>(Set::of, (_, bytes) -> Step.of(Set.of(bytes), 0)), "array in a key of a Map or Set");
    }

    @Test
    void theOrderOfALinkedSetIsPartOfTheState() {
        history.add("a", 1, 1, 0, 9);
        history.add("b", 2, 2, 1, 8);
        history.add("b", 3, 1, 10, 11);
        history.assertLinearizable(new Machine<SequencedSet<Object>, Object>(LinkedHashSet::new, (set, added) -> {
            var next = new LinkedHashSet<>(set);
            next.add(added);
            return Step.of(next, added.equals(3) ? next.getFirst() : added);
        }));
    }

    @Test
    void aModificationIsNoticedHoweverLateAndSmall() {
        for (int i = 0; i < 300; i++) {
            completed("read", false);
        }
        completed(0, true);
        var inPlace = new Machine<Box, Object>(() -> new Box(new HashSet<>(Set.of(0, 1))), (box, request) -> {
            boolean wasRemoved = ((Set<?>) box.content()).remove(request);
            return Step.of(box, wasRemoved);
        });
        assertRefuses(inPlace, "step() modified its state for 0");
    }

    @Test
    void aReplyThatIsModifiedAfterItWasRecordedIsRefused() {
        List<Integer> live = new ArrayList<>();
        completed("read", live);
        live.add(1);
        assertRefuses(new Machine<>(List::of, (state, _) -> Step.of(state, state)), "modified after it was recorded");
    }

    @Test
    void anEqualsThatForgetsAFieldIsRefused() {
        history.add("a", 1L, 2L, 0, 9);
        history.add("b", 2L, 2L, 1, 2);
        history.add("b", 0L, 1L, 10, 11);
        var register = new Machine<Forgetful, Object>(
                () -> new Forgetful(2), (old, next) -> Step.of(new Forgetful((Long) next), old.number()));
        assertRefuses(register, "equals of " + Forgetful.class.getName());
    }

    @Test
    void stateInAFieldIsRefused() {
        List<Object> field = new ArrayList<>();
        completed("add", 1);
        assertRefuses(
                new Machine<>(() -> 0, (state, request) -> {
                    field.add(request);
                    return Step.of(state, field.size());
                }),
                "contradicts itself");
        assertRefuses(
                new Machine<>(() -> 0, (state, _) -> Step.of(state, field.add(0) ? field.size() : 0)),
                "two different replies");
    }

    @Test
    void aFailedAssertionIsExplainedLikeAnException() {
        completed("close", "ok");
        assertRefuses(
                new Machine<>(() -> false, (_, _) -> {
                    throw new AssertionError("not open");
                }),
                "not open for close in the state false; return a Step for every request");
    }

    @Test
    void aViolationMentionsALambdaThatMayForgetUnknownOutcomes() {
        history.addUnknown("b", 1, 0);
        completed(2, 1);
        var swap = new Machine<Object, Object>(
                () -> 0, (old, next) -> reply -> old.equals(reply) ? List.of(next) : List.of());
        assertSays(AssertionError.class, swap, "for the reply Step.UNKNOWN, its lambda must");
    }

    @Test
    void aViolationMentionsNumbersThatTheMachineTellsApart() {
        completed(new Box(7), true);
        var contains = new Machine<Object, Object>(
                () -> 7L, (state, request) -> Step.of(state, state.equals(((Box) request).content())));
        assertSays(AssertionError.class, contains, "7 is of type Integer in the operation, and Long in the state");
    }

    @Test
    void messagesWithArraysAreEqualAndReadable() {
        assertEquals(Exchange.of(new Box(new byte[] {1})), Exchange.of(new Box(new byte[] {1})));
        assertEquals("Box[[0x01]]", Exchange.of(new Box(new byte[] {1})).toString());
    }
}
