package score.plot;

import bench.support.WordWrap;
import java.awt.geom.Point2D;
import java.util.List;
import score.plot.Svg.Anchor;

/** Writes the key below a plot. */
final class Key {
    private static final double LEFT = 6;
    private static final double SAMPLE_WIDTH = 30;
    private static final double GAP = 7;
    private static final double ROW_HEIGHT = 14;
    private static final double TEXT_WIDTH = Svg.WIDTH - LEFT - SAMPLE_WIDTH - GAP;

    /** Draws a small piece of what an entry explains. */
    interface Sample {
        void draw(Svg svg, Point2D left, Point2D middle, Point2D right);
    }

    record Entry(Sample sample, String text) {}

    private final Svg svg;
    private double bottom;

    Key(Svg svg, double top) {
        this.svg = svg;
        this.bottom = top;
    }

    /** Starts a new row, and puts the entries in as many columns of equal width as fit. */
    void add(List<Entry> entries) {
        double widest = entries.stream()
                .mapToDouble(entry -> Svg.width(entry.text, false))
                .max()
                .orElse(0);
        int columns = Math.max(1, (int) ((Svg.WIDTH - LEFT) / (SAMPLE_WIDTH + GAP + LEFT + widest)));
        double top = bottom;
        for (int i = 0; i < entries.size(); i++) {
            if (i % columns == 0) {
                top = bottom;
            }
            draw(entries.get(i), LEFT + i % columns * (Svg.WIDTH - LEFT) / columns, top);
        }
    }

    double bottom() {
        return bottom;
    }

    private void draw(Entry entry, double x, double top) {
        double y = top + ROW_HEIGHT / 2;
        entry.sample.draw(
                svg,
                new Point2D.Double(x, y),
                new Point2D.Double(x + SAMPLE_WIDTH / 2, y),
                new Point2D.Double(x + SAMPLE_WIDTH, y));
        double characterWidth = Svg.width(entry.text, false) / entry.text.length();
        List<String> rows = new WordWrap((int) (TEXT_WIDTH / characterWidth)).rows(entry.text, 0);
        for (int row = 0; row < rows.size(); row++) {
            svg.text(rows.get(row), x + SAMPLE_WIDTH + GAP, y + row * ROW_HEIGHT, Anchor.START, "class=\"entry\"");
        }
        bottom = top + rows.size() * ROW_HEIGHT;
    }
}
