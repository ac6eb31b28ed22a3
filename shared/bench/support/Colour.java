package bench.support;

/** Decides whether output to a terminal may be coloured. */
public final class Colour {
    private Colour() {}

    /** Returns false if {@code NO_COLOR} is set and not empty, or if the terminal has no escape sequences. */
    public static boolean isAllowed() {
        return System.getenv().getOrDefault("NO_COLOR", "").isEmpty() && !"dumb".equals(System.getenv("TERM"));
    }
}
