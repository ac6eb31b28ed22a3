package tools.lint;

/** Lint cannot run at all. The message tells the user why, and what to do. */
final class LintException extends Exception {
    private static final long serialVersionUID = 1;

    LintException(String message) {
        super(message);
    }
}
