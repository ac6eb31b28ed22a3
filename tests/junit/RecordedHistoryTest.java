package junit;

import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.params.provider.Arguments.arguments;
import static testing.Texts.assertContains;

import bench.checker.linearizable.StateMachine;
import bench.checker.linearizable.Step;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** A check that cannot judge says so, and its own idea of equal values decides no verdict. */
class RecordedHistoryTest {
    record Write(long value) {}

    record Read() {}

    record Register() implements StateMachine<Long, Record> {
        @Override
        public Long initial() {
            return 0L;
        }

        @Override
        public Step<Long> step(Long value, Record request) {
            return request instanceof Write write ? Step.of(write.value(), "ok") : Step.of(value, value);
        }
    }

    /** Keeps names in the order of their arrival, behind a view that hides the type of the set. */
    record WaitingList(UnaryOperator<Set<String>> view) implements StateMachine<Set<String>, String> {
        @Override
        public Set<String> initial() {
            return Set.of();
        }

        @Override
        public Step<Set<String>> step(Set<String> names, String request) {
            if (request.equals("first")) {
                return Step.of(names, names.stream().findFirst());
            }
            var longer = new LinkedHashSet<>(names);
            longer.add(request);
            return Step.of(view.apply(longer), "ok");
        }
    }

    record Constant<R>(R reply) implements StateMachine<Integer, Read> {
        @Override
        public Integer initial() {
            return 0;
        }

        @Override
        public Step<Integer> step(Integer state, Read request) {
            return Step.of(state, reply);
        }
    }

    @Test
    void readsThatAllFailedProveNothing() {
        var history = new RecordedHistory<Record>();
        for (long time = 1; time <= 3; time++) {
            history.add("writer", new Write(time), "ok", time, time);
            history.addUnknown("reader", new Read(), time);
        }

        var error = assertThrows(AssertionError.class, () -> history.assertLinearizable(new Register()));

        assertContains(error.getMessage(), "no Read succeeded in 3 attempts");
    }

    @Test
    void writesThatAllTimedOutCountIfAReadSawOne() {
        var history = new RecordedHistory<Record>();
        for (long time = 1; time <= 3; time++) {
            history.addUnknown("writer", new Write(time), time);
        }
        history.add("reader", new Read(), 2L, 10, 11);

        history.assertLinearizable(new Register());
    }

    static Stream<UnaryOperator<Set<String>>> views() {
        return Stream.of(Collections::unmodifiableSet, Collections::synchronizedSet, names -> {
            var map = new LinkedHashMap<String, Boolean>();
            names.forEach(name -> map.put(name, true));
            return Collections.unmodifiableMap(map).keySet();
        });
    }

    @ParameterizedTest
    @MethodSource("views")
    void statesThatDifferOnlyInTheirOrderStayApart(UnaryOperator<Set<String>> view) {
        for (String first : List.of("ann", "bob")) {
            var history = new RecordedHistory<String>();
            history.add("a", "ann", "ok", 0, 10);
            history.add("b", "bob", "ok", 1, 11);
            history.add("c", "first", Optional.of(first), 20, 21);

            history.assertLinearizable(new WaitingList(view));
        }
    }

    static Stream<Arguments> equalReplies() {
        return Stream.of(
                arguments(new LinkedHashSet<>(List.of(1, 2)), new LinkedHashSet<>(List.of(2L, 1L))),
                arguments(Map.of("a", 1, "b", 2), new TreeMap<>(Map.of("a", 1L, "b", 2L)).reversed()));
    }

    @ParameterizedTest
    @MethodSource("equalReplies")
    void theOrderOfASetOrMapDoesNotCountInAReply(Object expected, Object actual) {
        assertReplyFits(expected, actual);
    }

    static Stream<Arguments> differentReplies() {
        return Stream.of(
                arguments(Set.of(), Map.of()),
                arguments(Set.of(List.of("a", 1)), Map.of("a", 1)),
                arguments(Optional.of(1), List.of(1)),
                arguments(Set.of(new byte[] {1}), Set.of(new byte[] {1}, new byte[] {1})));
    }

    @ParameterizedTest
    @MethodSource("differentReplies")
    void repliesWithTheSamePartsCanDiffer(Object expected, Object actual) {
        assertThrows(AssertionError.class, () -> assertReplyFits(expected, actual));
    }

    private static void assertReplyFits(Object expected, Object actual) {
        var history = new RecordedHistory<Read>();
        history.add("reader", new Read(), actual, 0, 1);
        history.assertLinearizable(new Constant<>(expected));
    }
}
