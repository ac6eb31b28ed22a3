package bench.process;

import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * The differences between operating systems. No other class of the judge asks which system it runs on, so a test can
 * take any side by setting the system property {@value #PROPERTY}.
 *
 * <p>A command for Windows is written so that cmd and PowerShell read it alike, because it may be pasted into either.
 * The two have no common way to quote {@code $}, {@code %}, {@code &}, {@code ^}, {@code `} or {@code "}.
 */
public enum Platform {
    /** Linux, and any other Unix except macOS. */
    LINUX,
    MAC,
    WINDOWS;

    /** Overrides the system's own name. The judge's other JVMs inherit it. */
    public static final String PROPERTY = "bench.platform";

    private static final Pattern PLAIN_IN_SH = Pattern.compile("[\\w./:=,+-]+");

    /** PowerShell reads a comma as a list, and splits a word such as {@code -Da.b} in two. */
    private static final Pattern PLAIN_ON_WINDOWS = Pattern.compile("(?!-[^-].*[.:])[\\w./\\\\:=+-]+");

    /** Returns the system that this JVM runs on. */
    public static Platform current() {
        String name =
                System.getProperty(PROPERTY, System.getProperty("os.name")).toLowerCase(Locale.ROOT);
        if (name.startsWith("windows")) {
            return WINDOWS;
        }
        return name.startsWith("mac") ? MAC : LINUX;
    }

    /** Whether the system has {@code /bin/sh} and signals, and starts a script by its {@code #!} line. */
    public boolean isUnix() {
        return this != WINDOWS;
    }

    /** Returns the line that refuses a feature for which this system would need WSL, or nothing on a Unix. */
    public Optional<String> refusalOf(String feature) {
        return isUnix() ? Optional.empty() : Optional.of(feature + " does not work on Windows. Use WSL for it.");
    }

    /** Returns the file name of the course's launcher, and of a workspace's. */
    public String launcherName() {
        return isUnix() ? "jbang" : "jbang.cmd";
    }

    /** Returns an argument as the user must type it. */
    public String quoted(String word) {
        if (isUnix()) {
            return PLAIN_IN_SH.matcher(word).matches() ? word : "'" + word.replace("'", "'\\''") + "'";
        }
        if (PLAIN_ON_WINDOWS.matcher(word).matches()) {
            return word;
        }
        // A backslash is an escape only before a quotation mark.
        return '"' + word.replaceAll("(\\\\+)(?=\"|$)", "$1$1").replace("\"", "\"\"") + '"';
    }

    /** Returns what the user must type to start the program at {@code path}. Arguments may follow. */
    public String invocation(String path) {
        if (isUnix()) {
            return quoted(path.contains("/") ? path : "./" + path);
        }
        String program = path.replace('/', '\\');
        String word = quoted(program.contains("\\") ? program : ".\\" + program);
        // PowerShell runs a quoted path only after an ampersand, which cmd rejects.
        return word.startsWith("\"") ? "cmd /c call " + word : word;
    }

    /** Returns the command that changes the shell's working directory. In cmd, {@code cd} stays on its drive. */
    public String changeTo(String folder) {
        boolean namesDrive = !isUnix() && folder.contains(":");
        return (namesDrive ? "pushd " : "cd ") + quoted(folder);
    }

    /** Returns the process that runs a user's command line. */
    public List<String> inShell(String commandLine) {
        return isUnix() ? List.of("/bin/sh", "-c", commandLine) : List.of("cmd", "/c", commandLine);
    }

    /** Returns the process that shows an address in the user's browser. */
    public List<String> inBrowser(String url) {
        return switch (this) {
            case LINUX -> List.of("xdg-open", url);
            case MAC -> List.of("open", url);
            case WINDOWS -> List.of("rundll32", "url.dll,FileProtocolHandler", url);
        };
    }

    /** Returns the endings of the file names that the system can start. On a Unix, any name will do. */
    public List<String> programSuffixes() {
        return isUnix() ? List.of("") : List.of(".exe", ".com", ".cmd", ".bat");
    }

    /** Whether a write failed with this message because the reader of a pipe has exited. */
    public boolean isClosedPipe(String message) {
        List<String> messages =
                isUnix() ? List.of("Broken pipe") : List.of("The pipe is being closed", "The pipe has been ended");
        return messages.stream().anyMatch(known -> known.equals(message));
    }
}
