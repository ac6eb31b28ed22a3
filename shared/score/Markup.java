package score;

import bench.report.Excerpt;
import bench.support.Grid;
import bench.support.Shell;
import bench.support.TextTable;
import bench.support.WordWrap;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Writes blocks of text for a terminal or a page. Each block ends with a line break. Anything that a user has named must
 * go through {@link #literal} first.
 */
public enum Markup {
    TERMINAL,
    MARKDOWN,
    ASCIIDOC;

    private static final int COLUMNS = 100;
    private static final int MAX_NAME_IN_TERMINAL = 36;

    /** Between two letters or digits, a single dash, dot, slash or underscore means nothing in either language. */
    private static final Pattern MAY_BE_MARKUP =
            Pattern.compile("[^\\p{L}\\p{N} ./_-]|(?<![\\p{L}\\p{N}])[./_-]|[./_-](?![\\p{L}\\p{N}])|^ | $");

    private static final Pattern UNSAFE_IN_LINK = Pattern.compile("[^A-Za-z0-9./-]|-(?=-)|\\.(?=\\.\\.)");

    /** Returns text that is shown as it is. A terminal shows only the end of a very long name. */
    public String literal(String text) {
        String visible = Excerpt.escaped(text).replace('\t', ' ');
        if (this == TERMINAL) {
            int excess = visible.length() - MAX_NAME_IN_TERMINAL;
            return excess > 0 ? "..." + visible.substring(excess + "...".length()) : visible;
        }
        return MAY_BE_MARKUP
                .matcher(visible)
                .replaceAll(match -> "&#" + match.group().codePointAt(0) + ";");
    }

    /** Like {@link #literal}, but a terminal shows all of the text. */
    String sentence(String text) {
        return this == TERMINAL ? Excerpt.escaped(text) : literal(text);
    }

    /** @param path relative, with slashes */
    public String link(String path, String name) {
        String target = UNSAFE_IN_LINK.matcher(path).replaceAll(match -> percentEncoded(match.group()));
        return switch (this) {
            case TERMINAL -> literal(name);
            case MARKDOWN -> "[" + literal(name) + "](" + target + ")";
            case ASCIIDOC -> "link:" + target + "[" + literal(name) + "]";
        };
    }

    private static String percentEncoded(String character) {
        return HexFormat.of().withPrefix("%").withUpperCase().formatHex(character.getBytes(StandardCharsets.UTF_8));
    }

    public String heading(String title) {
        return switch (this) {
            case TERMINAL -> paragraph(title);
            case MARKDOWN -> "## " + title + "\n";
            case ASCIIDOC -> "== " + title + "\n";
        };
    }

    public String paragraph(String text) {
        return this == TERMINAL ? lines(new WordWrap(COLUMNS).rows(text, 0).stream()) : text + "\n";
    }

    public String list(List<String> items) {
        if (this == TERMINAL) {
            return lines(items.stream().flatMap(item -> new WordWrap(COLUMNS).rows("  " + item, 4).stream()));
        }
        return lines(items.stream().map(item -> "* " + item));
    }

    /** Returns a command that the reader can copy. */
    public String command(List<String> words) {
        return commandLine(quoted(words));
    }

    /** A terminal's commands are for the user's own shell, and a page's are the same on every system. */
    String quoted(List<String> words) {
        return this == TERMINAL ? Shell.line(words) : Shell.portable(words);
    }

    /** Like {@link #command}, for words that are quoted already. */
    public String commandLine(String quoted) {
        String line = Excerpt.escaped(quoted);
        return this == ASCIIDOC ? "[source,shell]\n----\n" + line + "\n----\n" : "    " + line + "\n";
    }

    /** Returns lines in a font of fixed width. They are indented, so that none can be markup. */
    String preformatted(List<String> rows) {
        String indent = this == TERMINAL ? "" : "    ";
        return lines(rows.stream().map(row -> (indent + row).stripTrailing()));
    }

    /** Whether a table can be shown without wrapping its cells. */
    boolean fits(Grid grid) {
        return this != TERMINAL || textTable(grid).lines().stream().allMatch(line -> WordWrap.width(line) <= COLUMNS);
    }

    private static TextTable textTable(Grid grid) {
        return new TextTable(
                Stream.concat(Stream.of(grid.header()), grid.rows().stream()).toList(), "  ");
    }

    /** Returns a table under its heading. */
    public String section(Grid grid) {
        return switch (this) {
            case TERMINAL -> heading(grid.title()) + lines(textTable(grid).lines(COLUMNS).stream());
            case MARKDOWN -> grid.toMarkdown();
            case ASCIIDOC -> grid.toAsciiDoc();
        };
    }

    /** Separates blocks by blank lines, and leaves out the empty ones. */
    public static String join(List<String> blocks) {
        return blocks.stream().filter(block -> !block.isEmpty()).collect(Collectors.joining("\n"));
    }

    private static String lines(Stream<String> lines) {
        return lines.map(line -> line + "\n").collect(Collectors.joining());
    }
}
