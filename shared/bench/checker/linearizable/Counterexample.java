package bench.checker.linearizable;

import bench.checker.Anomaly;
import bench.checker.Evidence;
import bench.checker.PlainJson;
import bench.checker.linearizable.ConflictSearch.Conflict;
import bench.checker.linearizable.MachineTransitions.Observed;
import bench.history.Op;
import bench.history.Operation;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Describes a violation with the {@code toString} of the user's requests, replies and states.
 *
 * @param misfit the position in the history of the first operation that fits no order
 * @param order the positions of the longest order that fits
 */
record Counterexample<S, Q>(KeyHistory<S, Q> history, int misfit, List<Integer> order) {
    private static final int STEPS_SHOWN = 5;
    private static final int STATES_SHOWN = 3;
    private static final int MAX_STATES_REPLAYED = 1_000;
    private static final long MILLISECOND = 1_000_000;
    private static final long MICROSECOND = 1_000;

    Anomaly anomaly() {
        Conflict conflict = new ConflictSearch<>(history, misfit).find();
        List<String> lines = new ArrayList<>();
        String key = history.hasKey() ? "key " + history.key() + ": " : "";
        lines.add(key + operation(misfit).invocation().client() + "'s " + exchange(misfit) + " cannot be linearized");
        lines.addAll(describe(conflict));
        lines.addAll(describeOrder());
        List<S> states = statesAfterOrder();
        lines.add("State after that order: " + describeStates(states));
        lines.addAll(describeExpected(states));
        lines.addAll(describeUnknown());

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

    /** Replays the order, because the search may have merged the real state with others. */
    private List<S> statesAfterOrder() {
        List<S> states = List.of(history.machine().initial());
        for (int index : order) {
            Observed<Q> observed = history.calls().get(index).operation();
            states = states.stream()
                    .flatMap(state ->
                            history.machine().step(state, observed.request()).statesAfter(observed.reply()).stream())
                    .distinct()
                    .limit(MAX_STATES_REPLAYED)
                    .toList();
        }
        return states;
    }

    private String describeStates(List<S> states) {
        if (states.isEmpty()) {
            return "one of too many to list";
        }
        String shown = states.stream()
                .limit(STATES_SHOWN)
                .map(state -> state instanceof String ? "\"" + state + "\"" : state.toString())
                .collect(Collectors.joining(" or "));
        return states.size() > STATES_SHOWN ? shown + " or others" : shown;
    }

    /** The mistake may be in the state machine, such as a reply of the wrong type. */
    private List<String> describeExpected(List<S> states) {
        Observed<Q> observed = history.calls().get(misfit).operation();
        List<String> expected = states.stream()
                .limit(STATES_SHOWN)
                .flatMap(state -> ListedStep.replies(history.machine().step(state, observed.request())))
                .map(reply -> contrast(reply, observed.reply()))
                .distinct()
                .toList();
        return expected.isEmpty()
                ? List.of()
                : List.of("Expected in that state: " + observed.request() + " -> " + String.join(" or ", expected));
    }

    private static String contrast(Object expected, Object actual) {
        if (expected == null || actual == null || !expected.toString().equals(actual.toString())) {
            return String.valueOf(expected);
        }
        return expected + " (this " + expected.getClass().getSimpleName() + " does not equal the actual "
                + actual.getClass().getSimpleName() + ")";
    }

    /** Real threads make many calls per millisecond, so the misfit's duration sets the precision. */
    private String when(Op<Exchange> event) {
        Operation<Exchange> operation = operation(misfit);
        long nanos = operation.completion().timeNanos() - operation.invocation().timeNanos();
        if (!event.hasTime() || nanos >= MILLISECOND) {
            return event.when();
        }
        return String.format(Locale.ROOT, nanos >= MICROSECOND ? "%.6f s" : "%.9f s", event.timeNanos() / 1e9);
    }

    private String row(int index) {
        Operation<Exchange> operation = operation(index);
        String end = operation.isOk() ? " to " + when(operation.completion()) : " onwards";
        return "  " + operation.invocation().client() + ", " + when(operation.invocation()) + end + ": "
                + exchange(index);
    }

    private String exchange(int index) {
        Exchange exchange = operation(index).action();
        return exchange.request() + " -> " + (operation(index).isOk() ? exchange.reply() : "outcome unknown");
    }

    private Operation<Exchange> operation(int index) {
        return history.operations().get(index);
    }
}
