package bench.checker.linearizable;

import java.time.Duration;
import java.util.List;
import java.util.function.UnaryOperator;

/**
 * A sequential specification: what a service replies if it handles one request at a time.
 *
 * <p>Only {@link #initial} and {@link #step} are required. The other methods make the check faster.
 *
 * <p>The checker compares keys, states and replies by content: records, arrays and collections part by part, and whole
 * numbers by value. Any other class needs {@code equals} and {@code hashCode}. Nothing may modify a state, a request or a
 * reply. Where the checker finds one of these rules broken, it throws an {@link IllegalArgumentException}.
 *
 * <p>The order of a set or map does not count in a reply, but does in a state that keeps one, as a
 * {@code LinkedHashSet} does. The checker cannot see into your own comparisons: in {@link #step}, the {@code Long} 7 does
 * not equal the {@code Integer} 7, which is what a field of type {@code Object} gets from JSON, and arrays need
 * {@code Arrays.equals}. Requests without a common interface have the type {@code Record}.
 *
 * @param <S> the state, which is never null; equal ones must behave alike
 * @param <Q> the requests; equal ones must behave alike
 */
public interface StateMachine<S, Q> {
    /** The key of every request, unless {@link #key} is overridden. */
    Object NO_KEY = new Object();

    /** Returns the state before the first request. Every call must return the same content. */
    S initial();

    /**
     * Returns the legal replies to a request, each with the state that follows. The result must depend only on the
     * arguments. The checker also tries orders that did not happen, so this must accept any request in any state.
     */
    Step<S> step(S state, Q request);

    /** Splits the history. Each key has a state of its own, so a request must not affect another key's replies. */
    default Object key(Q request) {
        return NO_KEY;
    }

    /** Returns whether the request leaves every state as it is. False is never wrong, only slower. */
    default boolean isReadOnly(Q request) {
        return false;
    }

    /**
     * Returns whether a request of unknown outcome is not needed to explain the replies. That holds for an enqueue of a
     * value that no dequeue returned. The checker cannot confirm this, so a wrong true can give a false violation.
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

    /** Returns how long the search may take before a history is undecided. Explaining a violation may take as long again. */
    default Duration timeLimit() {
        return Duration.ofSeconds(30);
    }
}
