package tools.lint;

import java.nio.file.Path;
import java.util.Comparator;

/**
 * One finding of Checkstyle or the compiler.
 *
 * @param file an absolute path
 * @param rule the name of the Checkstyle module, or {@code javac}
 */
record Problem(Path file, long line, String message, String rule) implements Comparable<Problem> {
    private static final Comparator<Problem> ORDER = Comparator.comparing(Problem::file)
            .thenComparingLong(Problem::line)
            .thenComparing(Problem::message)
            .thenComparing(Problem::rule);

    /** Formats this as {@code file:line: message [rule]}, which terminals and editors turn into a link. */
    String describe(Path root) {
        return root.relativize(file) + ":" + line + ": " + message + " [" + rule + "]";
    }

    @Override
    public int compareTo(Problem other) {
        return ORDER.compare(this, other);
    }
}
