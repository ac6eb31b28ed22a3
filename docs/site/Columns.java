package site;

import bench.support.TextTable;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Lines up the cells of generated AsciiDoc tables, so that they read as tables in an editor too. */
final class Columns {
    private static final int MAX_WIDTH = 180;
    private static final Pattern TABLE = Pattern.compile("(?ms)^\\|===\n(.+?)^\\|===$");

    private Columns() {}

    /** Aligns each table that has one row per line, if it fits. */
    static String aligned(String adoc) {
        return TABLE.matcher(adoc).replaceAll(table -> {
            List<String> rows =
                    table.group(1).lines().filter(row -> !row.isEmpty()).toList();
            return Matcher.quoteReplacement(padded(rows)
                    .or(() -> paddedBelowHeader(rows))
                    .map(cells -> "|===\n" + cells + "\n|===")
                    .orElse(table.group()));
        });
    }

    /** Headings are often much wider than their figures. */
    private static Optional<String> paddedBelowHeader(List<String> rows) {
        return padded(rows.subList(1, rows.size())).map(body -> rows.getFirst() + "\n\n" + body);
    }

    private static Optional<String> padded(List<String> rows) {
        List<List<String>> cells =
                rows.stream().map(row -> List.of(row.split(" +(?=\\|)"))).toList();
        if (cells.stream().map(List::size).distinct().count() != 1) {
            return Optional.empty();
        }
        List<String> lines = new TextTable(cells, " ", _ -> false).lines();
        boolean fits = lines.stream().allMatch(line -> line.length() <= MAX_WIDTH);
        return fits ? Optional.of(String.join("\n", lines)) : Optional.empty();
    }
}
