package bench.source;

import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Reads the JBang directives of a Java file, by the rules of {@code Directives.java} in JBang 0.132.1.
 *
 * <pre>{@code //SOURCES Wire.java, "my parts/Outbox.java" // a comment}</pre>
 *
 * <p>A directive starts in the first column of any line, and ends at two slashes that have a blank on each side. Blanks,
 * commas and semicolons separate its words, and quotes keep a word together.
 *
 * <p>Unlike JBang, this class allows an apostrophe inside a word, and expands no properties.
 * The launcher has the same rules in {@code .jbang/sources.sh}.
 *
 * @param text the whole file, without a byte order mark
 */
public record ScriptHeader(String text) {
    private static final Pattern DIRECTIVE =
            Pattern.compile("(?m)^//(?<name>[A-Z_]+)(?=[ \\t])(?<value>.*?)(?:[ \\t]//[ \\t].*)?$");
    private static final String QUOTED = "(?<quote>[\"'])(?<quoted>.*?)\\k<quote>";
    private static final Pattern WORD = Pattern.compile(QUOTED + "|[^\\s,;\"'][^\\s,;]*");
    private static final Pattern OPTION = Pattern.compile(QUOTED + "|\\S+");
    private static final Pattern NEEDS_QUOTES = Pattern.compile("[\\s,;']");

    /** Returns what follows {@code //NAME}, one entry per line. */
    public List<String> values(String name) {
        return directives(name).stream()
                .map(directive -> directive.group("value").strip())
                .toList();
    }

    /** Returns the words of all {@code //NAME} lines, without their quotes. */
    public List<String> words(String name) {
        return find(name, WORD).stream().map(ScriptHeader::unquoted).toList();
    }

    /** Returns the paths, patterns and addresses of the {@code //SOURCES} lines. */
    public List<String> sources() {
        return words("SOURCES");
    }

    /** Returns the options for the JVM. Only blanks separate these, because an option can contain a comma. */
    public List<String> runtimeOptions() {
        return find("RUNTIME_OPTIONS", OPTION).stream()
                .map(ScriptHeader::unquoted)
                .toList();
    }

    /** Returns the number of the first line that names one of the {@link #sources}, counting from 1. */
    long lineOf(String source) {
        MatchResult word = find("SOURCES", WORD).get(sources().indexOf(source));
        return text.substring(0, word.end()).lines().count();
    }

    /** Returns the file with each word of its {@code //NAME} lines replaced. Separators and comments stay. */
    public String replaceWords(String name, UnaryOperator<String> replacement) {
        var result = new StringBuilder(text);
        for (MatchResult word : find(name, WORD).reversed()) {
            String replaced = replacement.apply(unquoted(word));
            boolean needsQuotes = NEEDS_QUOTES.matcher(replaced).find();
            result.replace(word.start(), word.end(), needsQuotes ? '"' + replaced + '"' : replaced);
        }
        return result.toString();
    }

    public static boolean isSourcesLine(String line) {
        return !new ScriptHeader(line).directives("SOURCES").isEmpty();
    }

    private List<MatchResult> directives(String name) {
        return DIRECTIVE
                .matcher(text)
                .results()
                .filter(directive -> directive.group("name").equals(name))
                .toList();
    }

    private List<MatchResult> find(String name, Pattern word) {
        var words = new ArrayList<MatchResult>();
        for (MatchResult directive : directives(name)) {
            Matcher inValue = word.matcher(text).region(directive.start("value"), directive.end("value"));
            words.addAll(inValue.results().toList());
        }
        return words;
    }

    private static String unquoted(MatchResult word) {
        return word.group("quote") == null ? word.group() : word.group("quoted");
    }
}
