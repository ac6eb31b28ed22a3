package bench.explain;

import static bench.explain.ExplanationText.COLUMNS;

import bench.explain.Explanation.Line;
import bench.support.WordWrap;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** Lays the rows of a trace out in aligned columns, with a {@code >} before each marked one. */
final class TraceText {
    private static final int WIDEST_ALIGNED_COLUMN = 32;

    private TraceText() {}

    static List<String> of(Explanation explanation) {
        String finding = explanation.why().lines().findFirst().orElse("");
        return of(explanation.events(), finding + "\n" + explanation.problem());
    }

    /** @param verdict the words whose values a shortened row keeps */
    static List<String> of(List<Line> rows, String verdict) {
        String margin = rows.stream().anyMatch(Line::isMarked) ? " " : "";
        String format = "%s%8s  %-" + (widest(rows.stream().map(Line::who)) + 1) + "s  ";
        Stream<String> noted =
                rows.stream().filter(row -> !row.note().isEmpty()).map(Line::what);
        int aligned = Math.min(WIDEST_ALIGNED_COLUMN, widest(noted) + 1);
        var lines = new ArrayList<String>();
        for (Line row : rows) {
            if (row.time().equals(Timeline.OMISSION)) {
                lines.addAll(new WordWrap(COLUMNS).rows("  " + row.what() + " " + ExplanationText.SEE_ALL, 2));
            } else {
                String start = format.formatted(row.isMarked() ? ">" : margin, row.time(), row.who());
                int room = COLUMNS - start.length();
                // The rows of faults have no actor, and are never shortened.
                String what = row.who().isEmpty() ? row.what() : Shortening.of(row.what(), room, verdict);
                lines.addAll(row(start, what, Shortening.of(row.note(), room - 2, verdict), aligned));
            }
        }
        return lines;
    }

    /** A note that does not fit beside its message goes below it. */
    private static List<String> row(String start, String what, String note, int aligned) {
        int room = COLUMNS - start.length();
        int column = Math.min(Math.max(aligned, what.length()), room - note.length() - 2);
        if (!note.isEmpty() && column >= what.length()) {
            return List.of(start + what + " ".repeat(column - what.length() + 2) + note);
        }
        var lines = new ArrayList<>(wrapped(start, what));
        if (!note.isEmpty()) {
            lines.addAll(wrapped(" ".repeat(start.length() + Math.clamp(column, 0, aligned) + 2), note));
        }
        return lines;
    }

    private static List<String> wrapped(String start, String text) {
        String line = start + text;
        return line.length() <= COLUMNS ? List.of(line) : new WordWrap(COLUMNS).rows(line, start.length());
    }

    private static int widest(Stream<String> cells) {
        return cells.mapToInt(String::length).max().orElse(0);
    }
}
