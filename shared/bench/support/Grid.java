package bench.support;

import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import text.MarkupTable;

/**
 * A table as it is read.
 *
 * @param rows each as long as the header
 */
public record Grid(String title, List<String> header, List<List<String>> rows) {
    private Stream<List<String>> lines() {
        return Stream.concat(Stream.of(header), rows.stream());
    }

    /** For a terminal, in columns. */
    public String toText() {
        return title + "\n" + String.join("\n", new TextTable(lines().toList(), "  ").lines()) + "\n";
    }

    public String toMarkdown() {
        return "## " + title + "\n\n" + new MarkupTable(header, rows).markdown();
    }

    public String toAsciiDoc() {
        return "== " + title + "\n\n" + inAsciiDoc().asciiDoc("%autowidth");
    }

    /** Returns the table without its title, and with its asterisks escaped. */
    public MarkupTable inAsciiDoc() {
        return new MarkupTable(
                withoutBold(header), rows.stream().map(Grid::withoutBold).toList());
    }

    private static List<String> withoutBold(List<String> cells) {
        return cells.stream().map(cell -> cell.replace("*", "{asterisk}")).toList();
    }

    public static String number(String format, Object... values) {
        return String.format(Locale.ROOT, format, values);
    }

    /** Nothing where there is no such number. */
    public static String number(String format, Double value) {
        return value == null ? "" : String.format(Locale.ROOT, format, value);
    }
}
