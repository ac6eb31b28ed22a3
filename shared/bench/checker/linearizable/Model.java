package bench.checker.linearizable;

import java.util.List;
import java.util.Optional;

/** An object like a register: it has few states, and an operation's result determines the next one. */
public interface Model<S, A> extends Transitions<S, A> {
    /** Returns the state after the operation, or nothing if it cannot have its result in this state. */
    Optional<S> step(S state, A operation);

    @Override
    default List<S> next(S state, A operation) {
        Optional<S> next = step(state, operation);
        return next.isPresent() ? List.of(next.get()) : List.of();
    }

    @Override
    default boolean hasFewStates() {
        return true;
    }
}
