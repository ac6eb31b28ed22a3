package bench.support;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import text.Utf8;

/**
 * Decides which existing files an output option may replace: data files, plain text and earlier exports. Anything else
 * may be somebody's writing or code.
 */
public final class Exports {
    private static final int MAX_BYTES_READ = 4 << 20;
    private static final Pattern DATA_FILE =
            Pattern.compile("(?i).*\\.(jsonl?|ndjson|edn|zip|log|out|tmp|txt)|.*/tmp\\.\\w{8,}");
    private static final Pattern PAGE = Pattern.compile("(?i).*(\\.(md|markdown|adoc|asciidoc)|/readme[^/]*)");

    /** These are named like data, but belong to a workspace or to a program's build. */
    private static final Pattern PROJECT_FILE = Pattern.compile(
            ".*/((progress|kept|package|package-lock|tsconfig|deno|composer|launch|tasks|jbang-catalog)\\.json"
                    + "|(deps|bb|shadow-cljs)\\.edn"
                    + "|(?i:readme[^/]*|licen[cs]e|requirements[^/]*|CMakeLists)\\.(?i:txt)"
                    + "|(notebook/measured|first-failures|\\.gossip-glomers/programs)/[^/]+)");

    /** How JSON, EDN, the archive, a run's report, the option reference and a grade sheet begin. */
    private static final Pattern GENERATED = Pattern.compile(
            "(?s)\\{\\s*[\":]|PK\\x03\\x04|<!DOCTYPE html>.{0,600}<title>Run report</title>|\\[\\[options]]\n"
                    + "== Options\n|\"learner\",\"points\",");

    private static final Pattern SEAL = Pattern.compile("(?m)^(?://|<!--) score:export 1 (\\p{XDigit}{8})(?: -->)?$");

    /** What stands above tables that have no seal: their command, or the title and legend of {@code score}. */
    private static final Pattern ABOVE_TABLES = Pattern.compile("// .*\\./jbang .*\n"
            + "|[#=] (Scores|Sweeps)\n\n(Each (official run|row|value) |Figures are from |Seeds 1 to )(.+\n){1,20}");

    private static final Pattern TABLE_LINE = Pattern.compile("|(\\||## |== |\\* |\\[|\\.|:|//).*");

    /** What {@code --text} writes, or the redirected output of {@code check}. */
    private static final Pattern TRANSCRIPT = Pattern.compile("\\$ \\./jbang |stage +verdict +seeds ");

    private Exports() {}

    /** Returns why an option must not write to this path, as the end of a sentence that names both. */
    public static Optional<String> objection(Path file) throws IOException {
        if (!Files.isRegularFile(file) || isReplaceable(file.toRealPath())) {
            return Optional.empty();
        }
        return Optional.of("would overwrite a file that is not an earlier export, or that you have edited since."
                + " Name another file, or delete this one first.");
    }

    /** Adds a comment with a checksum to an exported page, so that any later edit protects the page. */
    public static String sealed(String page, boolean isMarkdown) {
        return page + (isMarkdown ? "\n<!-- %s -->\n" : "\n// %s\n").formatted("score:export 1 " + checksum(page));
    }

    private static boolean isReplaceable(Path file) throws IOException {
        String path = file.toString().replace('\\', '/');
        if (DATA_FILE.matcher(path).matches()) {
            return !PROJECT_FILE.matcher(path).matches();
        }
        try (InputStream in = Files.newInputStream(file)) {
            String text = Utf8.lenient(in.readNBytes(MAX_BYTES_READ)).replace("\r", "");
            return text.isBlank() || isExport(text, PAGE.matcher(path).matches());
        }
    }

    private static boolean isExport(String text, boolean isPage) {
        Matcher seal = SEAL.matcher(text);
        if (seal.find()) {
            return seal.group(1).equals(checksum(text.substring(0, seal.start()) + text.substring(seal.end())));
        }
        Matcher heading = ABOVE_TABLES.matcher(text);
        if (heading.lookingAt()) {
            String tables = text.substring(heading.end());
            return tables.contains("|") && tables.lines().allMatch(TABLE_LINE.asMatchPredicate());
        }
        if (TRANSCRIPT.matcher(text).lookingAt()) {
            // A transcript's lines have columns or are indented, unlike the notes that a page may have gained.
            return !isPage || text.lines().skip(2).allMatch(line -> line.isEmpty() || line.contains("  "));
        }
        return GENERATED.matcher(text).lookingAt();
    }

    private static String checksum(String text) {
        return MarkedText.checksum(text, UTF_8);
    }
}
