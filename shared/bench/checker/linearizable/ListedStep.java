package bench.checker.linearizable;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/**
 * An outcome that remembers its reply, so that a counterexample can show what was expected.
 *
 * @param others the step's other outcomes, or null if it has none
 */
record ListedStep<S>(Step<S> others, S nextState, Object reply) implements Step<S> {
    ListedStep {
        Objects.requireNonNull(nextState, "a state must not be null; use an Optional or a record");
    }

    /** Returns the replies that a step lists. A lambda lists none. */
    static Stream<Object> replies(Step<?> step) {
        return step instanceof ListedStep<?> listed
                ? Stream.concat(replies(listed.others), Stream.of(listed.reply))
                : Stream.empty();
    }

    @Override
    public List<S> statesAfter(Object actual) {
        List<S> own = actual == UNKNOWN || Values.same(reply, actual) ? List.of(nextState) : List.of();
        if (others == null) {
            return own;
        }
        List<S> states = new ArrayList<>(others.statesAfter(actual));
        states.addAll(own);
        return states;
    }
}
