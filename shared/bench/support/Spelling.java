package bench.support;

import java.util.Collection;
import java.util.Comparator;
import java.util.Locale;
import java.util.stream.IntStream;

/** What a mistyped word may have been meant to be. */
public final class Spelling {
    private Spelling() {}

    /** A question whether the one of {@code known} was meant that is the most like {@code word}; empty where none is. */
    public static String hint(String word, Collection<String> known) {
        var lower = word.toLowerCase(Locale.ROOT);
        return known.stream()
                .filter(other -> distance(other, lower) < Math.min(other.length(), other.length() / 2 + 2))
                .min(Comparator.<String>comparingInt(other -> distance(other, lower))
                        .thenComparing(other -> !lower.startsWith(other.substring(0, 1))))
                .map(other -> " Did you mean " + other + "?")
                .orElse("");
    }

    /** Levenshtein's: how many letters to add, drop or change. */
    private static int distance(String a, String b) {
        var row = IntStream.rangeClosed(0, b.length()).toArray();
        for (int i = 1; i <= a.length(); i++) {
            int diagonal = row[0];
            row[0] = i;
            for (int j = 1; j <= b.length(); j++) {
                int replaced = diagonal + (a.charAt(i - 1) == b.charAt(j - 1) ? 0 : 1);
                diagonal = row[j];
                row[j] = Math.min(replaced, 1 + Math.min(row[j], row[j - 1]));
            }
        }
        return row[b.length()];
    }
}
