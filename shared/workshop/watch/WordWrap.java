package workshop.watch;

import java.util.ArrayList;
import java.util.List;
import org.jline.utils.WCWidth;

/** Breaks a line into rows that fit the terminal, without losing any of it. */
final class WordWrap {
    /** A continuation is indented only as far as leaves it this many columns. */
    private static final int MIN_CONTINUATION_COLUMNS = 24;

    private static final String COLUMN_GAP = "  ";

    private WordWrap() {}

    /** A continuation lines up with the table column that it continues, or else with the line's own indentation. */
    static List<String> rows(String text, int columns) {
        var rows = new ArrayList<String>();
        String rest = text.stripTrailing();
        while (fittingLength(rest, columns) < rest.length()) {
            int end = breakPoint(rest, columns);
            String row = rest.substring(0, end);
            rows.add(row.stripTrailing());
            rest = " ".repeat(continuationIndent(row, columns))
                    + rest.substring(end).stripLeading();
        }
        rows.add(rest);
        return rows;
    }

    /** Breaks at a space, unless the next word is too long for a row anyway, as a path may be. */
    private static int breakPoint(String text, int columns) {
        int limit = fittingLength(text, columns);
        int space = text.lastIndexOf(' ', limit);
        boolean hasWordBefore = space > 0 && !text.substring(0, space).isBlank();
        return hasWordBefore ? space : limit;
    }

    private static int continuationIndent(String row, int columns) {
        int maxIndent = columns - MIN_CONTINUATION_COLUMNS;
        int gap = row.stripTrailing().lastIndexOf(COLUMN_GAP, maxIndent - COLUMN_GAP.length());
        return gap < 0 ? 0 : gap + COLUMN_GAP.length();
    }

    /** Returns the length of the longest prefix that fits. It holds at least one code point, so wrapping ends. */
    private static int fittingLength(String text, int columns) {
        int length = 0;
        int used = 0;
        while (length < text.length()) {
            int codePoint = text.codePointAt(length);
            used += Math.max(0, WCWidth.wcwidth(codePoint));
            if (used > columns && length > 0) {
                break;
            }
            length += Character.charCount(codePoint);
        }
        return length;
    }
}
