package bench.checker.linearizable;

import java.util.List;

/**
 * The legal outcomes of one request in one state. List them with {@link #of} and {@link #or}. If they are too many, as
 * for "any larger token", write a lambda:
 *
 * {@snippet :
 * return reply -> switch (reply) {
 *     case AcquireOk(long token) -> token > last ? List.of(token) : List.of();
 *     default -> List.of(last); // UNKNOWN
 * };
 * }
 */
@FunctionalInterface
public interface Step<S> {
    /** Stands for the reply to a request that took effect, but whose client never learned the outcome. */
    Object UNKNOWN = new Object();

    /** Returns the states that can follow this reply, or none if it is illegal. It must handle {@link #UNKNOWN} too. */
    List<S> statesAfter(Object reply);

    /** Returns a step with one outcome. Replies are compared by content, and may be null. */
    static <S> Step<S> of(S nextState, Object reply) {
        return new ListedStep<>(null, nextState, reply);
    }

    /** Returns this step with one more outcome. */
    default Step<S> or(S nextState, Object reply) {
        return new ListedStep<>(this, nextState, reply);
    }
}
