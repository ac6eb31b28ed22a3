package text;

import static java.util.stream.Collectors.joining;

import java.util.Collections;
import java.util.List;
import java.util.stream.Stream;

/**
 * Writes a table in AsciiDoc or Markdown, with one line for each row. A cell is markup of that language already, except
 * that it may contain a vertical bar.
 */
public record MarkupTable(List<String> header, List<List<String>> rows) {
    /** @param attributes those besides the header's option, such as {@code %autowidth} or {@code cols="1,3"} */
    public String asciiDoc(String attributes) {
        return "[" + attributes + ",options=\"header\"]\n" + asciiDoc();
    }

    /** Returns the table for a page that gives it its attributes. */
    public String asciiDoc() {
        return Stream.concat(Stream.of(header), rows.stream())
                .map(row -> "|" + cells(row, " |") + "\n")
                .collect(joining("", "|===\n", "|===\n"));
    }

    public String markdown() {
        return Stream.concat(Stream.of(header, Collections.nCopies(header.size(), "---")), rows.stream())
                .map(row -> "| " + cells(row, " | ") + " |\n")
                .collect(joining());
    }

    private static String cells(List<String> row, String separator) {
        return row.stream().map(cell -> cell.replace("|", "\\|")).collect(joining(separator));
    }
}
