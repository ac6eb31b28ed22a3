package bench.checker.linearizable;

import java.util.List;
import java.util.function.UnaryOperator;

/**
 * A sequential specification: what a service replies if it handles one request at a time.
 *
 * <p>Only {@link #initial} and {@link #step} are required. The other methods make the check faster, and the checker
 * trusts them, so a wrong one can give a wrong verdict.
 *
 * @param <S> the state, which must be immutable and not null, with {@code equals} and {@code hashCode}
 * @param <Q> the requests; equal ones must behave alike
 */
public interface StateMachine<S, Q> {
    /** The key of every request, unless {@link #key} is overridden. */
    Object NO_KEY = new Object();

    /** Returns the state before the first request. */
    S initial();

    /** Returns the legal replies to a request, each with the state that follows. */
    Step<S> step(S state, Q request);

    /** Splits the history. Each key has a state of its own, and is checked alone. */
    default Object key(Q request) {
        return NO_KEY;
    }

    /** Returns whether the request leaves every state as it is. */
    default boolean isReadOnly(Q request) {
        return false;
    }

    /**
     * Returns whether a request of unknown outcome is not needed to explain the replies. That holds for an enqueue of a
     * value that no dequeue returned.
     *
     * @param replies all replies for the request's key
     */
    default boolean canIgnore(Q request, List<Object> replies) {
        return false;
    }

    /**
     * Returns a function that maps states to one representative if these replies cannot tell them apart, now or after
     * further requests. {@link KvStore} has an example.
     *
     * @param replies all replies for one key
     */
    default UnaryOperator<S> mergeStates(List<Object> replies) {
        return UnaryOperator.identity();
    }
}
