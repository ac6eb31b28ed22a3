package bench.run;

import java.util.Locale;

/** What is to be said of a run, the worst last. */
public enum Verdict {
    PASS,
    /** Nothing was read, no fault struck, or it could not be decided: this shows nothing, so it is no pass. */
    VACUOUS,
    FAIL;

    /** Returns the name that tables and JSON use. */
    public String word() {
        return name().toLowerCase(Locale.ROOT);
    }

    /** The inverse of {@link #word}. */
    public static Verdict named(String word) {
        return valueOf(word.toUpperCase(Locale.ROOT));
    }

    /** Returns the worse of the two verdicts. */
    public Verdict and(Verdict other) {
        return compareTo(other) >= 0 ? this : other;
    }
}
