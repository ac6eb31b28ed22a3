package bench.checker.linearizable;

import bench.checker.Anomaly;
import bench.checker.Evidence;
import bench.checker.PlainJson;
import bench.checker.linearizable.ConflictSearch.Conflict;
import bench.checker.linearizable.MachineTransitions.Observed;
import bench.history.Op;
import bench.history.Operation;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import text.Durations;

/**
 * Describes a violation with the {@code toString} of the user's requests, replies and states.
 *
 * @param misfit the position in the history of the first operation that fits no order
 * @param order the positions of the longest order that fits
 * @param states those after that order, or none if there are too many
 */
record Counterexample<S, Q>(KeyHistory<S, Q> history, int misfit, List<Integer> order, List<S> states)
        implements KeySearch.Result<S, Q> {
    private static final int STEPS_SHOWN = 5;
    private static final int STATES_SHOWN = 3;
    private static final long MILLISECOND = 1_000_000;
    private static final long MICROSECOND = 1_000;

    /** Refuses replies that can never match. Any operation in progress can be why the misfit does not fit. */
    Counterexample {
        int end = history.calls().get(misfit).end();
        for (Call<Observed<Q>> call : history.calls()) {
            if (call.start() < end && end <= call.end() && !call.isUnknown() && !states.isEmpty()) {
                requireRepeatableReplies(
                        history.machine(), states.getFirst(), call.operation().request());
            }
        }
    }

    private static <S, Q> void requireRepeatableReplies(StateMachine<S, Q> machine, S state, Q request) {
        List<Object> replies = ListedStep.replies(machine.step(state, request)).toList();
        replies.forEach(reply -> Values.requireMethod(ValueType.Comparison.EQUALS, reply, machine, "step"));
        if (!Values.same(
                replies, ListedStep.replies(machine.step(state, request)).toList())) {
            throw new IllegalArgumentException(machine.getClass().getName() + ".step() gave two different replies to "
                    + Values.show(request) + " in one state; it must depend only on its arguments, and not on a field");
        }
    }

    Conflict conflict(ResourceGuard guard) {
        return new ConflictSearch<>(history.calls(), misfit, searched -> history.transitions(searched, guard))
                .find(List.of());
    }

    /** Confirms and explains the violation, within the machine's time limit. */
    Anomaly anomaly() {
        var guard = new ResourceGuard(history.machine().timeLimit());
        new Replay<>(history, order, guard).confirmMisfit(misfit);
        Conflict conflict = conflict(guard);
        List<String> lines = new ArrayList<>();
        String key = history.hasKey() ? "key " + Values.show(history.key()) + ": " : "";
        lines.add(key + operation(misfit).invocation().client() + "'s " + exchange(misfit) + " cannot be linearized");
        lines.addAll(describe(conflict));
        lines.addAll(describeOrder());
        lines.add("State after that order: " + describeStates());
        lines.addAll(describeExpected());
        lines.addAll(describeUnknown());
        doubtAboutNumbers().ifPresent(lines::add);
        doubtAboutUnknown().ifPresent(lines::add);

        List<Integer> context = conflict.others().stream()
                .map(other -> operation(other).invocation().index())
                .sorted()
                .toList();
        Evidence evidence = Evidence.of(
                        operation(misfit).invocation(), operation(misfit).completion())
                .in(context)
                .ofKey(history.hasKey() ? PlainJson.of(history.key()) : null);
        return new Anomaly(
                MachineChecker.NONLINEARIZABLE, 1, String.join("\n", lines), Anomaly.Severity.FAILS, evidence);
    }

    private List<String> describe(Conflict conflict) {
        String claim =
                conflict.others().isEmpty() ? "No order explains this reply" : "These operations contradict each other";
        String premise = conflict.assumed() == 0 ? "" : ", given the first " + conflict.assumed() + " that succeeded";
        List<String> lines = new ArrayList<>(List.of(claim + premise + ":"));
        Stream.concat(conflict.others().stream(), Stream.of(misfit))
                .sorted()
                .map(this::row)
                .forEach(lines::add);
        return lines;
    }

    private List<String> describeOrder() {
        if (order.isEmpty()) {
            return List.of("The longest order that fits is empty.");
        }
        int hidden = Math.max(0, order.size() - STEPS_SHOWN);
        String extent = hidden == 0 ? "" : " has " + order.size() + " operations, and ends with";
        List<String> lines = new ArrayList<>(List.of("The longest order that fits" + extent + ":"));
        order.stream().skip(hidden).map(this::row).forEach(lines::add);
        return lines;
    }

    /** A request that timed out is often the cause, as when a retry applied it twice. */
    private List<String> describeUnknown() {
        int end = history.calls().get(misfit).end();
        Set<Integer> placed = Set.copyOf(order);
        List<Integer> unknown = IntStream.range(0, history.calls().size())
                .filter(index -> operation(index).isIndefinite() && !placed.contains(index))
                .filter(index -> history.calls().get(index).start() < end)
                .boxed()
                .toList();
        if (unknown.isEmpty()) {
            return List.of();
        }
        int hidden = Math.max(0, unknown.size() - STEPS_SHOWN);
        String more = hidden == 0 ? "" : " and " + hidden + " more";
        List<String> lines = new ArrayList<>(List.of("It does not help if any of these" + more + " took effect:"));
        unknown.stream().skip(hidden).map(this::row).forEach(lines::add);
        return lines;
    }

    /** Points out a number that has two types, such as Long and Integer, which the user's own equals tells apart. */
    private Optional<String> doubtAboutNumbers() {
        Observed<Q> observed = history.calls().get(misfit).operation();
        boolean readsReply = isLambda(observed.request());
        Map<Object, Object> inState = new HashMap<>();
        Values.leaves(states).filter(Values::isWholeNumber).forEach(n -> inState.put(Values.content(n), n));
        return Values.leaves(Arrays.asList(observed.request(), readsReply ? observed.reply() : null))
                .filter(number -> !number.equals(inState.getOrDefault(Values.content(number), number)))
                .findFirst()
                .map(number -> "Check the state machine: " + number + " is of type " + type(number)
                        + " in the operation, and " + type(inState.get(Values.content(number)))
                        + " in the state, which equals tells apart.");
    }

    /** A listed step handles an unknown outcome by itself, but a lambda has to. */
    private Optional<String> doubtAboutUnknown() {
        return history.calls().stream()
                .filter(call -> call.isUnknown()
                        && call.start() < history.calls().get(misfit).end())
                .map(call -> call.operation().request())
                .filter(this::isLambda)
                .findFirst()
                .map(request -> "Check the state machine: for the reply Step.UNKNOWN, its lambda must return every"
                        + " state that " + Values.show(request) + " can leave. Otherwise this violation may be false.");
    }

    private boolean isLambda(Q request) {
        S state = states.isEmpty() ? history.machine().initial() : states.getFirst();
        return !(history.machine().step(state, request) instanceof ListedStep);
    }

    private String describeStates() {
        if (states.isEmpty()) {
            return "one of too many to list";
        }
        String shown = states.stream()
                .limit(STATES_SHOWN)
                .map(state -> state instanceof String ? "\"" + state + "\"" : Values.show(state))
                .collect(Collectors.joining(" or "));
        return states.size() > STATES_SHOWN ? shown + " or others" : shown;
    }

    /** The mistake may be in the state machine, such as a reply of the wrong type. */
    private List<String> describeExpected() {
        Observed<Q> observed = history.calls().get(misfit).operation();
        List<String> expected = states.stream()
                .limit(STATES_SHOWN)
                .flatMap(state -> ListedStep.replies(history.machine().step(state, observed.request())))
                .map(reply -> contrast(reply, observed.reply()))
                .distinct()
                .toList();
        return expected.isEmpty()
                ? List.of()
                : List.of("Expected in that state: " + Values.show(observed.request()) + " -> "
                        + String.join(" or ", expected));
    }

    private static String contrast(Object expected, Object actual) {
        String text = Values.show(expected);
        if (expected == null || actual == null || !text.equals(Values.show(actual))) {
            return text;
        }
        return text + " (this " + types(expected) + " does not equal the actual " + types(actual) + ")";
    }

    /** Returns, for example, {@code ReadOk of String}. */
    private static String types(Object value) {
        Set<String> parts = Values.leaves(value)
                .filter(leaf -> leaf != value)
                .map(Counterexample::type)
                .collect(Collectors.toCollection(TreeSet::new));
        return type(value) + (parts.isEmpty() ? "" : " of " + String.join(" and ", parts));
    }

    private static String type(Object value) {
        return value.getClass().getSimpleName();
    }

    /** Real threads make many calls per millisecond, so the misfit's duration sets the precision. */
    private String when(Op<Exchange> event) {
        Operation<Exchange> operation = operation(misfit);
        long nanos = operation.completion().timeNanos() - operation.invocation().timeNanos();
        if (!event.hasTime() || nanos >= MILLISECOND) {
            return event.when();
        }
        return Durations.seconds(event.timeNanos(), nanos >= MICROSECOND ? 6 : 9);
    }

    private String row(int index) {
        Operation<Exchange> operation = operation(index);
        String end = operation.isOk() ? " to " + when(operation.completion()) : " onwards";
        return "  " + operation.invocation().client() + ", " + when(operation.invocation()) + end + ": "
                + exchange(index);
    }

    private String exchange(int index) {
        Exchange exchange = operation(index).action();
        String reply = operation(index).isOk() ? Values.show(exchange.reply()) : "outcome unknown";
        return Values.show(exchange.request()) + " -> " + reply;
    }

    private Operation<Exchange> operation(int index) {
        return history.operations().get(index);
    }
}
