package workshop.watch;

import bench.report.Excerpt;
import bench.support.WordWrap;
import java.util.ArrayList;
import java.util.List;
import org.jline.utils.WCWidth;

/** One line or unwrapped paragraph of output. Its text never holds a character that a terminal would obey. */
record Line(Style style, String text) {
    /** A continuation is indented only as far as leaves it this many columns. */
    private static final int MIN_CONTINUATION_COLUMNS = 24;

    private static final String COLUMN_GAP = "  ";

    static final Line BLANK = plain("");

    enum Style {
        PLAIN,
        HEADING,
        SUCCESS,
        FAILURE,
        ASIDE,
        /** Looks like an aside, and can still be pasted into a shell when it takes several rows. */
        COMMAND
    }

    Line {
        text = Excerpt.escaped(text.replace("\t", "    "));
    }

    static Line plain(String text) {
        return new Line(Style.PLAIN, text);
    }

    static Line heading(String text) {
        return new Line(Style.HEADING, text);
    }

    static Line success(String text) {
        return new Line(Style.SUCCESS, text);
    }

    static Line failure(String text) {
        return new Line(Style.FAILURE, text);
    }

    static Line aside(String text) {
        return new Line(Style.ASIDE, text);
    }

    static Line command(String text) {
        return new Line(Style.COMMAND, text);
    }

    /** Splits {@code text} into plain lines. */
    static List<Line> allOf(String text) {
        return text.lines().map(Line::plain).toList();
    }

    /** Breaks the line into rows. A continuation lines up with the table column that it continues, if there is one. */
    List<Line> rows(int columns) {
        if (style == Style.COMMAND) {
            return continuedRows(columns);
        }
        return new WordWrap(columns, WCWidth::wcwidth)
                .rows(text, row -> continuationIndent(row, columns)).stream()
                        .map(row -> new Line(style, row))
                        .toList();
    }

    /** A backslash joins a row to the next. It follows a space, unless the row ends within a word. */
    private List<Line> continuedRows(int columns) {
        var rows = new ArrayList<Line>();
        String rest = text;
        for (String row : new WordWrap(columns - 2, WCWidth::wcwidth).rows(text, 0)) {
            rest = rest.stripLeading().substring(row.length());
            String ending = rest.startsWith(" ") ? " \\" : "\\";
            rows.add(aside(rest.isBlank() ? row : row + ending));
        }
        return rows;
    }

    private static int continuationIndent(String row, int columns) {
        int maxIndent = columns - MIN_CONTINUATION_COLUMNS;
        int gap = row.stripTrailing().lastIndexOf(COLUMN_GAP, maxIndent - COLUMN_GAP.length());
        return gap < 0 ? 0 : gap + COLUMN_GAP.length();
    }
}
