package bench.checker.linearizable;

import bench.checker.linearizable.MachineTransitions.Observed;
import bench.history.History;
import bench.history.Operation;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;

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
        Set<Object> fieldsOfKeys = new HashSet<>();
        for (Operation<Exchange> operation : history.operations()) {
            if (!operation.isFailed()) {
                Object key = machine.key(request(operation.action()));
                byKey.computeIfAbsent(Values.content(key), _ -> empty(machine, comparable(machine, key, fieldsOfKeys)))
                        .add(operation);
            }
        }
        return byKey.values().stream().map(KeyHistory::withoutIgnorable).toList();
    }

    /** If equal keys looked different, each operation would be a history of its own, and would pass. */
    private static Object comparable(StateMachine<?, ?> machine, Object key, Set<Object> fieldsOfKeys) {
        for (ValueType.Comparison method : ValueType.Comparison.values()) {
            Values.requireMethod(method, key, machine, "key");
        }
        Optional<Object> fields = Optional.ofNullable(key)
                .filter(known ->
                        Values.fingerprint(known) != 0 && ValueType.of(known).comparesItself())
                .flatMap(known -> ValueType.of(known).valuesOfFields(known))
                .filter(values -> !values.isEmpty())
                .map(values -> Values.content(List.of(key.getClass(), values)));
        boolean isDuplicate = fields.isPresent() && !fieldsOfKeys.add(fields.get());
        if (isDuplicate) {
            throw new IllegalArgumentException(machine.getClass().getName() + ".key() returned two keys with the same"
                    + " fields, but equals or hashCode of " + key.getClass().getName() + " tells them apart; for an"
                    + " array, use Arrays.equals and Arrays.hashCode");
        }
        return key;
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
        var observed = new Observed<Q>(request(operation.action()), reply);
        operations.add(operation);
        calls.add(new Call<>(observed, operation.invocation().index(), end));
    }

    private KeyHistory<S, Q> withoutIgnorable() {
        if (calls.stream().noneMatch(Call::isUnknown)) {
            return this;
        }
        List<Object> replies = replies(observed());
        KeyHistory<S, Q> kept = empty(machine, key);
        for (Operation<Exchange> operation : operations) {
            if (operation.isOk() || !machine.canIgnore(request(operation.action()), replies)) {
                kept.add(operation);
            }
        }
        return kept;
    }

    boolean hasOverlap() {
        return IntStream.range(1, calls.size())
                .anyMatch(index -> calls.get(index - 1).end() > calls.get(index).start());
    }

    boolean hasKey() {
        return key != StateMachine.NO_KEY;
    }

    List<Observed<Q>> observed() {
        return calls.stream().map(Call::operation).toList();
    }

    /** Returns the machine for a search over these operations, which are some or all of this key's. */
    MachineTransitions<S, Q> transitions(List<Observed<Q>> searched, ResourceGuard guard) {
        return new MachineTransitions<>(machine, machine.mergeStates(replies(searched)), guard);
    }

    private static <Q> List<Object> replies(List<Observed<Q>> operations) {
        List<Object> replies = new ArrayList<>(operations.size());
        for (Observed<Q> operation : operations) {
            if (operation.reply() != Step.UNKNOWN) {
                replies.add(operation.reply());
            }
        }
        return Collections.unmodifiableList(replies);
    }
}
