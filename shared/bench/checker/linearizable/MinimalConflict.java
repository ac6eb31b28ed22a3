package bench.checker.linearizable;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/** Finds a few calls that are enough for a contradiction, and of which none can be left out. */
final class MinimalConflict {
    /** More calls than this would not be easier to read than the history. */
    private static final int MAX_SIZE = 6;

    private MinimalConflict() {}

    /**
     * The last call of the shortest list of candidates that contradicts is needed. Those after it are not.
     *
     * @param candidates the preferred ones first
     * @return nothing if no small contradiction was found
     */
    static <T> Optional<List<T>> find(List<T> candidates, Predicate<Set<T>> contradict) {
        List<T> needed = new ArrayList<>();
        List<T> rest = candidates;
        while (!contradict.test(Set.copyOf(needed))) {
            if (rest.isEmpty() || needed.size() == MAX_SIZE) {
                return Optional.empty();
            }
            int last = shortestPrefix(needed, rest, contradict) - 1;
            needed.add(rest.get(last));
            rest = rest.subList(0, last);
        }
        return Optional.of(needed);
    }

    /** Returns how many candidates it takes. The search doubles before it halves, because long lists are slow. */
    private static <T> int shortestPrefix(List<T> needed, List<T> candidates, Predicate<Set<T>> contradict) {
        int tooFew = 0;
        int enough = candidates.size();
        while (tooFew + 1 < enough) {
            int count = Math.min(2 * tooFew + 1, (tooFew + enough) / 2);
            Set<T> counted = new HashSet<>(needed);
            counted.addAll(candidates.subList(0, count));
            if (contradict.test(counted)) {
                enough = count;
            } else {
                tooFew = count;
            }
        }
        return enough;
    }
}
