package bench.support;

import bench.process.Platform;
import java.nio.file.Path;
import java.util.List;

/** How a command is written that somebody is to type again. */
public final class Shell {
    private Shell() {}

    /** {@code word} as a shell has to be given it. */
    public static String quoted(String word) {
        return Platform.current().quoted(word);
    }

    /** Returns the words as a command line, each quoted if necessary. */
    public static String line(List<String> words) {
        return String.join(" ", words.stream().map(Shell::quoted).toList());
    }

    /** Returns a command line for {@code sh} on every system, for text that is stored or published. */
    public static String portable(List<String> words) {
        return String.join(" ", words.stream().map(Platform.LINUX::quoted).toList());
    }

    /** Returns the command that starts the launcher in the working directory: {@code ./jbang} on a Unix. */
    public static String jbang() {
        return jbangIn(Path.of(""));
    }

    /** Returns the command that starts the launcher in {@code folder}. */
    public static String jbangIn(Path folder) {
        Platform platform = Platform.current();
        return platform.invocation(folder.resolve(platform.launcherName()).toString());
    }
}
