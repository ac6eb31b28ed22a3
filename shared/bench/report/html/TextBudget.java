package bench.report.html;

import java.util.List;
import java.util.OptionalInt;

/** Keeps a report small enough to open, by shortening its longest texts instead of leaving out messages. */
final class TextBudget {
    private static final int MIN_LENGTH = 200;

    private TextBudget() {}

    /** Returns the length at which to cut texts so that they fit the budget, or nothing if no text has to be cut. */
    static OptionalInt maxLength(List<String> texts, long budgetChars) {
        int[] lengths = texts.stream().mapToInt(String::length).sorted().toArray();
        long remaining = budgetChars;
        for (int i = 0; i < lengths.length; i++) {
            long share = Math.max(MIN_LENGTH, remaining / (lengths.length - i));
            if (lengths[i] > share) {
                return OptionalInt.of((int) share);
            }
            remaining -= lengths[i];
        }
        return OptionalInt.empty();
    }

    static String cut(String text, int maxLength) {
        return text.length() <= maxLength ? text : text.substring(0, maxLength) + "…";
    }
}
