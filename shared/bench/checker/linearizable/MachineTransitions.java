package bench.checker.linearizable;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.UnaryOperator;

/** Presents a user's state machine to the search, and refuses one that would mislead it. */
final class MachineTransitions<S, Q>
        implements Transitions<MachineTransitions.State<S>, MachineTransitions.Observed<Q>> {
    /** @param reply may be {@link Step#UNKNOWN} */
    record Observed<Q>(Q request, Object reply) {
        /** The search takes equal operations for interchangeable, but a step can see the order of a request's set. */
        @Override
        public boolean equals(Object other) {
            return other instanceof Observed<?> observed
                    && Objects.equals(request, observed.request)
                    && Objects.equals(reply, observed.reply)
                    && Values.fingerprint(request) == Values.fingerprint(observed.request);
        }

        @Override
        public int hashCode() {
            return Objects.hash(request, reply);
        }
    }

    /** A user's state, compared by content. The fingerprint is the one that it had when the machine returned it. */
    record State<S>(S value, int fingerprint) {
        State(S value) {
            this(value, Values.fingerprint(value));
        }

        @Override
        public boolean equals(Object other) {
            return other instanceof State<?> state
                    && fingerprint == state.fingerprint
                    && Values.same(value, state.value);
        }

        @Override
        public int hashCode() {
            return fingerprint == 0 ? value.hashCode() : fingerprint;
        }
    }

    private final StateMachine<S, Q> machine;
    private final UnaryOperator<S> representative;
    private final ResourceGuard guard;

    /** @param representative see {@link StateMachine#mergeStates} */
    MachineTransitions(StateMachine<S, Q> machine, UnaryOperator<S> representative, ResourceGuard guard) {
        this.machine = machine;
        this.representative = representative;
        this.guard = guard;
    }

    @Override
    public State<S> initial() {
        S initial = machine.initial();
        if (initial == null || !Values.same(initial, machine.initial())) {
            Values.requireMethod(ValueType.Comparison.EQUALS, initial, machine, "initial");
            throw new IllegalArgumentException(name("initial") + " returned " + Values.show(initial)
                    + ", but the initial state must always be the same, and not null");
        }
        return new State<>(initial);
    }

    @Override
    public List<State<S>> next(State<S> state, Observed<Q> operation) {
        List<S> values = step(state, operation);
        if (values.size() <= 1) {
            return values.isEmpty() ? List.of() : List.of(merged(state, values.getFirst()));
        }
        List<State<S>> states = new ArrayList<>();
        for (S value : values) {
            states.add(merged(state, value));
        }
        return states;
    }

    /** A state that a step leaves as it is must stay so, even if it is not its own representative. */
    private State<S> merged(State<S> before, S value) {
        if (value == before.value()) {
            return before;
        }
        S merged = representative.apply(value);
        boolean isUnchanged = merged == before.value() || (merged != value && new State<>(value).equals(before));
        return isUnchanged ? before : new State<>(merged);
    }

    /** Returns the states that the machine itself gives, none of them merged with another. */
    List<S> step(State<S> state, Observed<Q> operation) {
        guard.beforeStep();
        List<S> values;
        try {
            values = machine.step(state.value(), operation.request()).statesAfter(operation.reply());
        } catch (RuntimeException | AssertionError e) {
            throw new IllegalArgumentException(
                    name("step") + " threw " + e + " for " + Values.show(operation.request()) + " in the state "
                            + Values.show(state.value()) + "; return a Step for every request in every state, because"
                            + " the checker also tries orders that did not happen"
                            + (operation.reply() == Step.UNKNOWN ? ", and accept the reply Step.UNKNOWN" : ""),
                    e);
        }
        if (state.fingerprint() != 0 && state.fingerprint() != Values.fingerprint(state.value())) {
            throw new IllegalArgumentException(name("step") + " modified its state for "
                    + Values.show(operation.request()) + "; return a changed copy, because the checker reuses the old"
                    + " state. Copy the collections inside it too");
        }
        return values;
    }

    @Override
    public boolean isReadOnly(Observed<Q> operation) {
        return machine.isReadOnly(operation.request());
    }

    private String name(String method) {
        return machine.getClass().getName() + "." + method + "()";
    }
}
