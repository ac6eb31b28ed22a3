package bench.explain.lines.mutation;

import java.util.Collection;
import java.util.Comparator;
import java.util.List;

/** Finds the names or strings that are most easily confused with a given one. */
final class Spelling {
    private Spelling() {}

    /** Returns at most {@code limit} candidates other than {@code word}, the most similar first. */
    static List<String> nearest(String word, Collection<String> candidates, int limit) {
        return candidates.stream()
                .filter(candidate -> !candidate.equals(word))
                .distinct()
                .sorted(Comparator.comparingDouble((String candidate) -> -similarity(word, candidate))
                        .thenComparing(Comparator.naturalOrder()))
                .limit(limit)
                .toList();
    }

    /** Returns the share of the longer string that the common prefix and suffix cover, from 0 to 1. */
    static double similarity(String first, String second) {
        int shorter = Math.min(first.length(), second.length());
        int prefix = 0;
        while (prefix < shorter && first.charAt(prefix) == second.charAt(prefix)) {
            prefix++;
        }
        int common = prefix;
        while (common < shorter && first.endsWith(second.substring(second.length() - (common - prefix) - 1))) {
            common++;
        }
        return (double) common / Math.max(first.length(), second.length());
    }
}
