package workshop.watch;

import bench.report.Excerpt;
import java.util.List;

/** One line or unwrapped paragraph of output. Its text never holds a character that a terminal would obey. */
record Line(Style style, String text) {
    static final Line BLANK = plain("");

    enum Style {
        PLAIN,
        HEADING,
        SUCCESS,
        FAILURE,
        ASIDE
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

    /** Splits {@code text} into plain lines. */
    static List<Line> allOf(String text) {
        return text.lines().map(Line::plain).toList();
    }
}
