package bench.support;

import java.util.List;

/** How a command is written that somebody is to type again. */
public final class Shell {
    private Shell() {}

    /** {@code word} as a shell has to be given it. */
    public static String quoted(String word) {
        return word.matches("[\\w./:=,+-]+") ? word : "'" + word.replace("'", "'\\''") + "'";
    }

    /** Returns the words as a command line, each quoted if necessary. */
    public static String line(List<String> words) {
        return String.join(" ", words.stream().map(Shell::quoted).toList());
    }
}
