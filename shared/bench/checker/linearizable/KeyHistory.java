package bench.checker.linearizable;

import bench.checker.linearizable.MachineTransitions.Observed;
import bench.history.History;
import bench.history.Operation;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * The operations on one key of a state machine that took effect, or may have.
 *
 * @param calls the same operations in the same order, as the search takes them
 */
record KeyHistory<S, Q>(
        StateMachine<S, Q> machine, Object key, List<Operation<Exchange>> operations, List<Call<Observed<Q>>> calls) {
    /** Returns the keys in the order of their first operations. */
    static <S, Q> List<KeyHistory<S, Q>> split(StateMachine<S, Q> machine, History<Exchange> history) {
        Map<Object, KeyHistory<S, Q>> byKey = new LinkedHashMap<>();
        for (Operation<Exchange> operation : history.operations()) {
            if (!operation.isFailed()) {
                byKey.computeIfAbsent(machine.key(request(operation.action())), key -> empty(machine, key))
                        .add(operation);
            }
        }
        return byKey.values().stream().map(KeyHistory::withoutIgnorable).toList();
    }

    /** A history has only the requests of its own machine. */
    @SuppressWarnings("unchecked")
    static <Q> Q request(Exchange exchange) {
        return (Q) exchange.request();
    }

    private static <S, Q> KeyHistory<S, Q> empty(StateMachine<S, Q> machine, Object key) {
        return new KeyHistory<>(machine, key, new ArrayList<>(), new ArrayList<>());
    }

    private void add(Operation<Exchange> operation) {
        Object reply = operation.isOk() ? operation.action().reply() : Step.UNKNOWN;
        int end = operation.isOk() ? operation.completion().index() : Call.NEVER;
        var observed = new Observed<Q>(request(operation.action()), reply, false);
        operations.add(operation);
        calls.add(new Call<>(observed, operation.invocation().index(), end));
    }

    private KeyHistory<S, Q> withoutIgnorable() {
        if (calls.stream().noneMatch(Call::isUnknown)) {
            return this;
        }
        List<Object> replies = MachineTransitions.replies(calls);
        KeyHistory<S, Q> kept = empty(machine, key);
        for (Operation<Exchange> operation : operations) {
            if (operation.isOk() || !machine.canIgnore(request(operation.action()), replies)) {
                kept.add(operation);
            }
        }
        return kept;
    }

    boolean hasKey() {
        return key != StateMachine.NO_KEY;
    }

    /** Returns a search over these calls, which are this key's or a variation of them. */
    Linearization<S, Observed<Q>> linearization(List<Call<Observed<Q>>> searched, long patience) {
        return new Linearization<>(new MachineTransitions<>(machine, searched), searched, patience);
    }
}
