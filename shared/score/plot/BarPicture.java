package score.plot;

import bench.support.WordWrap;
import java.util.List;
import score.Bar;
import score.BarTable;
import score.Branch;

/** Draws a {@link BarTable} as SVG, for GitHub and for editors, which show a page without the site's styles. */
public final class BarPicture {
    private static final int MARGIN = 10;
    private static final int MAX_LABEL_WIDTH = 270;
    private static final int BAR_COLUMN_WIDTH = 144;
    private static final int WORD_COLUMN_WIDTH = 116;
    private static final int NUMBER_WIDTH = 48;
    private static final int GAP = 12;
    private static final int BAR_HEIGHT = 10;
    private static final int LANE_WIDTH = 16;
    private static final int DOT_RADIUS = 4;
    private static final int LINE_HEIGHT = 16;
    private static final int PADDING = 6;

    private static final String DOCUMENT = """
        <svg xmlns="http://www.w3.org/2000/svg" class="bars" role="img" viewBox="0 0 %1$s %2$s" width="%1$s" height="%2$s">
        <title>%3$s</title>
        <pattern id="stripes" patternUnits="userSpaceOnUse" width="5" height="5" patternTransform="rotate(45)">
        <rect width="3" height="5"/>
        </pattern>
        <rect class="paper" width="100%%" height="100%%"/>
        %4$s%5$s</svg>
        """;

    private final BarTable table;
    private final Svg backgrounds = new Svg();
    private final Svg svg = new Svg();
    private int top = MARGIN;

    private BarPicture(BarTable table) {
        this.table = table;
    }

    public static String svg(BarTable table, String title) {
        return new BarPicture(table).draw(title);
    }

    private String draw(String title) {
        drawHeadings();
        table.lines().forEach(this::drawLine);
        return DOCUMENT.formatted(right(), top + MARGIN, Svg.escaped(title), backgrounds.elements(), svg.elements());
    }

    private int left(int column) {
        return column == 0 ? MARGIN + labelWidth() : left(column - 1) + width(column - 1);
    }

    private int labelWidth() {
        double widest = table.lines().stream()
                .mapToDouble(
                        line -> indent(line) + Math.max(Svg.width(line.label(), true), Svg.width(line.note(), false)))
                .max()
                .orElse(0);
        return (int) Math.min(MAX_LABEL_WIDTH, widest + 2 * GAP);
    }

    private static int indent(BarTable.Line line) {
        return (line.branch().lane() + 1) * LANE_WIDTH + PADDING;
    }

    private int width(int column) {
        return table.hasBars(column) ? BAR_COLUMN_WIDTH : WORD_COLUMN_WIDTH;
    }

    private int right() {
        return left(table.columns().size());
    }

    private void drawHeadings() {
        int rows = 1;
        for (int column = 0; column < table.columns().size(); column++) {
            BarTable.Column heading = table.columns().get(column);
            int used = write(heading.heading(), "bold soft", left(column), width(column) - GAP, 0);
            used += write(heading.limitText(), "soft", left(column), width(column), used);
            rows = Math.max(rows, used);
        }
        endRow(rows);
    }

    private void drawLine(BarTable.Line line) {
        int x = MARGIN + indent(line);
        int room = left(0) - x - GAP;
        boolean isMarked = line.mark() != BarTable.Mark.NONE;
        boolean isTrap = line.mark() == BarTable.Mark.TRAP;
        int rows = write(line.label(), isMarked ? "bold" : "", x, room, 0);
        rows += write(line.note(), isTrap ? "bold cost" : "soft", x, room, rows);
        for (int column = 0; column < line.bars().size(); column++) {
            rows = Math.max(rows, drawCell(column, line.bars().get(column), column == 0 && line.isFlawed()));
        }
        int height = heightOf(rows);
        if (isMarked) {
            box(backgrounds, isTrap ? "cut" : "key", 0, top, right(), height);
        }
        drawBranch(line.branch(), height);
        endRow(rows);
    }

    /** Returns the rows of text that it takes. */
    private int drawCell(int column, Bar bar, boolean isFlaw) {
        int room = width(column) - GAP;
        String colour = isFlaw ? "cost" : bar.role();
        int rows = write(bar.text(), bar.isMarked() ? "bold " + colour : colour, left(column), room, 0);
        if (table.hasBars(column)) {
            int start = left(column) + NUMBER_WIDTH;
            int track = room - NUMBER_WIDTH;
            int y = middle() - BAR_HEIGHT / 2;
            long length = (long) Math.ceil(track * table.share(column, bar.length()));
            box(svg, "bar " + bar.role(), start, y, length, BAR_HEIGHT);
            table.drawnLimit(column).ifPresent(limit -> {
                long x = start + Math.round(track * table.share(column, limit));
                stroke("limit", x, y - BAR_HEIGHT / 2, x, y + BAR_HEIGHT + BAR_HEIGHT / 2);
            });
        }
        return rows + write(bar.change(), bar.isMarked() ? "bold " + bar.role() : "soft", left(column), room, rows);
    }

    private void drawBranch(Branch branch, int height) {
        for (Branch.Segment segment : branch.segments()) {
            stroke(
                    "branch",
                    laneX(segment.fromLane()),
                    levelY(segment.from(), height),
                    laneX(segment.toLane()),
                    levelY(segment.to(), height));
        }
        svg.add("<circle class=\"dot\" cx=\"%d\" cy=\"%d\" r=\"%d\"/>", laneX(branch.lane()), middle(), DOT_RADIUS);
    }

    private static int laneX(int lane) {
        return MARGIN + lane * LANE_WIDTH + LANE_WIDTH / 2;
    }

    private int levelY(Branch.Level level, int height) {
        return switch (level) {
            case TOP -> top;
            case DOT -> middle();
            case BOTTOM -> top + height;
        };
    }

    /** Returns the middle of the current row's first line of text. */
    private int middle() {
        return top + PADDING + LINE_HEIGHT / 2;
    }

    private static int heightOf(int rows) {
        return rows * LINE_HEIGHT + 2 * PADDING;
    }

    private void endRow(int rows) {
        top += heightOf(rows);
        stroke("rule", left(0), top, right() - MARGIN, top);
    }

    /** Wraps the text, starting this many lines down in the current row, and returns the lines that it takes. */
    private int write(String text, String style, int x, int room, int firstRow) {
        if (text.isEmpty()) {
            return 0;
        }
        double characterWidth = Svg.width(text, style.contains("bold")) / text.length();
        List<String> rows = new WordWrap((int) (room / characterWidth)).rows(text, 0);
        for (int row = 0; row < rows.size(); row++) {
            int y = middle() + (firstRow + row) * LINE_HEIGHT;
            svg.add("<text class=\"%s\" x=\"%d\" y=\"%d\">%s</text>", style, x, y, Svg.escaped(rows.get(row)));
        }
        return rows.size();
    }

    private static void box(Svg layer, String style, int x, int y, long width, int height) {
        layer.add(
                "<rect class=\"%s\" x=\"%d\" y=\"%d\" width=\"%d\" height=\"%d\"/>",
                style.strip(), x, y, width, height);
    }

    private void stroke(String style, long x1, int y1, long x2, int y2) {
        svg.add("<path class=\"%s\" d=\"M%d %dL%d %d\"/>", style, x1, y1, x2, y2);
    }
}
