package workshop;

import bench.process.Platform;
import java.io.File;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Takes the names of the learner's folders out of text that gets published. A path then begins at the project, or at
 * the home folder if that is nearer. Paths of the system, such as {@code /usr/bin/python3}, stay as they are.
 */
public record ProjectPaths(Path project, Path home) {
    private static final String PROJECT = "{project}";
    private static final String HOME = "{home}";
    private static final Pattern ANCHOR = Pattern.compile(Pattern.quote(PROJECT) + "|" + Pattern.quote(HOME));

    /** A path does not begin inside a word, except after an option such as {@code -I}. */
    private static final String START_OF_PATH = "(?U)(?:(?<![\\w.}])|(?<=-\\w))";

    private static final String END_OF_NAME = "(?![\\w-]|\\.\\w)";

    public static ProjectPaths of(Path project) {
        String home = System.getenv().getOrDefault("HOME", System.getProperty("user.home"));
        return new ProjectPaths(project.toAbsolutePath().normalize(), Path.of(home));
    }

    /** Returns text for a reader, with paths such as {@code node.py}, {@code ../lib} and {@code ~/.venv}. */
    public String relative(String text) {
        return anchored(text)
                .replace(PROJECT + File.separator, "")
                .replace(PROJECT, ".")
                .replace(HOME, "~");
    }

    /**
     * Returns a part of a command, with paths such as <code>{project}/settings.ini</code>. A relative path would not
     * do, because a node runs in another folder.
     */
    public String anchored(String text) {
        Map<String, String> anchors = anchors();
        String folders = anchors.keySet().stream()
                .sorted(Comparator.comparingInt(String::length).reversed())
                .map(Pattern::quote)
                .collect(Collectors.joining("|", "(?:", ")"));
        return Pattern.compile(START_OF_PATH + folders + END_OF_NAME)
                .matcher(text)
                .replaceAll(folder -> Matcher.quoteReplacement(anchors.get(folder.group())));
    }

    /** Reverses {@link #anchored}, for the place where the project is now. */
    public String absolute(String anchored) {
        return anchored.replace(PROJECT, project.toString()).replace(HOME, home.toString());
    }

    /** Quotes an {@link #anchored} word for a shell whose working directory is the project. */
    public static String forShell(String anchored) {
        if (anchored.isEmpty()) {
            return Platform.LINUX.quoted(anchored);
        }
        return Stream.of(ANCHOR.splitWithDelimiters(anchored, 0))
                .map(part -> switch (part) {
                    case PROJECT -> "\"$PWD\"";
                    case HOME -> "\"$HOME\"";
                    case "" -> "";
                    default -> Platform.LINUX.quoted(part);
                })
                .collect(Collectors.joining());
    }

    /** Returns the replacement of each folder. One at the top, such as {@code /usr}, names nobody. */
    private Map<String, String> anchors() {
        var anchors = new HashMap<String, String>();
        for (Path above = project.getParent(); above != null && above.getNameCount() > 1; above = above.getParent()) {
            anchors.put(above.toString(), PROJECT + File.separator + project.relativize(above));
        }
        if (home.isAbsolute() && home.getNameCount() > 0) {
            anchors.put(home.toString(), HOME);
        }
        anchors.put(project.toString(), PROJECT);
        return anchors;
    }
}
