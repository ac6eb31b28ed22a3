package bench.support;

/** How a command is written that somebody is to type again. */
public final class Shell {
    private Shell() {}

    /** {@code word} as a shell has to be given it. */
    public static String quoted(String word) {
        return word.matches("[\\w./:=,+-]+") ? word : "'" + word.replace("'", "'\\''") + "'";
    }
}
