package testing;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.function.Function;
import java.util.regex.Pattern;

/** Chooses the rows of a parameterised test: a fixed slice in the gate, and all of them in the full run. */
public final class Matrix {
    private static volatile boolean isFullRun = "1".equals(System.getenv("FULL_RUN"));

    private Matrix() {}

    public static boolean isFullRun() {
        return isFullRun;
    }

    /** The test runner calls this before it discovers the tests. */
    public static void beginFullRun() {
        isFullRun = true;
    }

    /** The slice has each row that is the first to show one of its features, such as a stage or an anomaly. */
    public static <R> List<R> covering(Collection<R> rows, Function<R, Collection<String>> features) {
        var covered = new HashSet<String>();
        var chosen = new ArrayList<R>();
        for (R row : rows) {
            boolean addsFeature = covered.addAll(features.apply(row));
            if (addsFeature || isFullRun) {
                chosen.add(row);
            }
        }
        return chosen;
    }

    /**
     * The slice has, for each pattern, the first row whose name begins with a match.
     *
     * @throws IllegalArgumentException if a pattern matches no row, so that renaming a row cannot shrink the gate
     */
    public static <R> List<R> named(Collection<R> rows, String... patterns) {
        var slice = new ArrayList<R>();
        for (String pattern : patterns) {
            slice.add(rows.stream()
                    .filter(row ->
                            Pattern.compile(pattern).matcher(row.toString()).lookingAt())
                    .findFirst()
                    .orElseThrow(() -> new IllegalArgumentException("the gate names a row that is gone: " + pattern)));
        }
        return isFullRun ? List.copyOf(rows) : slice;
    }
}
