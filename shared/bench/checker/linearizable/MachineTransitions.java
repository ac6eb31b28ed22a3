package bench.checker.linearizable;

import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;

/** Presents a user's state machine to the search, and rejects states that would mislead it. */
final class MachineTransitions<S, Q> implements Transitions<S, MachineTransitions.Observed<Q>> {
    /** Hashing can cost as much as a step, so only the first steps and a sample are checked for modifying a state. */
    private static final int CHECKED_STEPS = 200;

    private static final int SAMPLE_INTERVAL = 31;

    /**
     * @param reply may be {@link Step#UNKNOWN}
     * @param isOptional whether an order may leave the operation out
     */
    record Observed<Q>(Q request, Object reply, boolean isOptional) {}

    private final StateMachine<S, Q> machine;
    private final UnaryOperator<S> representative;
    private long steps;

    MachineTransitions(StateMachine<S, Q> machine, List<Call<Observed<Q>>> calls) {
        this.machine = machine;
        this.representative = machine.mergeStates(replies(calls));
    }

    static <Q> List<Object> replies(List<Call<Observed<Q>>> calls) {
        return calls.stream()
                .map(call -> call.operation().reply())
                .filter(reply -> reply != Step.UNKNOWN)
                .toList();
    }

    @Override
    public S initial() {
        S initial = machine.initial();
        if (initial == null || !initial.equals(machine.initial())) {
            throw new IllegalArgumentException(machine.getClass().getName()
                    + ".initial() returned " + initial + ", but a state needs equals and hashCode, and the initial one"
                    + " must not vary; use a record, List, Set, Map or Optional, not an array or ArrayDeque");
        }
        return initial;
    }

    @Override
    public List<S> next(S state, Observed<Q> operation) {
        steps++;
        boolean isChecked = steps <= CHECKED_STEPS || steps % SAMPLE_INTERVAL == 0;
        List<S> states = isChecked ? checkedStep(state, operation) : step(state, operation);
        if (states.size() <= 1 && !operation.isOptional()) {
            return states.isEmpty() ? states : List.of(merged(state, states.getFirst()));
        }
        List<S> merged = new ArrayList<>();
        for (S next : states) {
            merged.add(merged(state, next));
        }
        if (operation.isOptional()) {
            merged.add(state);
        }
        return merged;
    }

    private S merged(S before, S after) {
        return after.equals(before) ? before : representative.apply(after);
    }

    private List<S> step(S state, Observed<Q> operation) {
        try {
            return machine.step(state, operation.request()).statesAfter(operation.reply());
        } catch (RuntimeException e) {
            throw new IllegalArgumentException(
                    machine.getClass().getName() + ".step() threw " + e + " for "
                            + operation.request() + " in the state " + state + "; return a Step for every request in"
                            + " every state, because the checker also tries orders that did not happen",
                    e);
        }
    }

    private List<S> checkedStep(S state, Observed<Q> operation) {
        int hash = state.hashCode();
        List<S> states = step(state, operation);
        if (state.hashCode() != hash) {
            throw new IllegalArgumentException(machine.getClass().getName() + ".step() modified its state for "
                    + operation.request() + "; return a changed copy, because the checker reuses the old state");
        }
        return states;
    }

    @Override
    public boolean isReadOnly(Observed<Q> operation) {
        return machine.isReadOnly(operation.request());
    }
}
