package bench.checker.linearizable;

import java.util.List;

/**
 * What {@link Linearization} needs to know of an object. Users write a {@link StateMachine} instead.
 *
 * @param <S> immutable states, which are compared with {@code equals}
 * @param <A> operations with their results; equal ones behave alike
 */
public interface Transitions<S, A> {
    /** Returns the state before the first operation. */
    S initial();

    /** Returns the states that the operation can leave, or none if it cannot have its result in this state. */
    List<S> next(S state, A operation);

    /** Returns whether the operation leaves every state as it is. False is never wrong, only slower. */
    boolean isReadOnly(A operation);

    /** Returns whether the operation is possible in every state, and always leaves the same one. */
    default boolean isOverwriting(A operation) {
        return false;
    }

    /** Returns whether most orders lead to the same few states, as on a register. This affects only the speed. */
    default boolean hasFewStates() {
        return false;
    }
}
