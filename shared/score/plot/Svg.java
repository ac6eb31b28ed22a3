package score.plot;

import static java.util.stream.Collectors.joining;

import bench.report.Excerpt;
import java.awt.geom.Point2D;
import java.util.List;
import java.util.Locale;

/** Writes the elements of a plot. It is as narrow as a phone, and a wider screen shows it enlarged. */
final class Svg {
    static final int WIDTH = 380;
    static final double TEXT_HEIGHT = 13;

    private static final double ENLARGEMENT = 1.3;
    private static final double FONT_SIZE = 12;
    private static final double BOLD = 1.13;

    /** The scripts from this code point on, such as Chinese, may have square characters. */
    private static final int FIRST_WIDE_SCRIPT = 0x1100;

    /** How far a text's baseline is below its middle. */
    private static final double BASELINE = 4;

    private static final String DOCUMENT = """
        <svg xmlns="http://www.w3.org/2000/svg" class="plot" role="img" viewBox="0 0 %d %.0f" width="%.0f" height="%.0f">
        <title>%s</title>
        <rect class="paper" width="100%%" height="100%%"/>
        %s</svg>
        """;

    /** The part of a text that stands at its x coordinate. */
    enum Anchor {
        START,
        MIDDLE,
        END
    }

    private final StringBuilder elements = new StringBuilder();

    /** Estimates a text's width. The reader's font is unknown, so this assumes a wide one, DejaVu Sans. */
    static double width(String text, boolean isBold) {
        double size = isBold ? BOLD * FONT_SIZE : FONT_SIZE;
        return size * text.codePoints().mapToDouble(Svg::relativeWidth).sum();
    }

    private static double relativeWidth(int character) {
        if ("fijlrtI .,:;()-'".indexOf(character) >= 0) {
            return 0.4;
        }
        if ("mwMW%@".indexOf(character) >= 0 || character >= FIRST_WIDE_SCRIPT) {
            return 1;
        }
        return Character.isUpperCase(character) ? 0.75 : 0.64;
    }

    void add(String format, Object... values) {
        elements.append(String.format(Locale.ROOT, format, values)).append('\n');
    }

    /** @param y the middle of the text */
    void text(String text, double x, double y, Anchor anchor, String colour) {
        add(
                "<text x=\"%.1f\" y=\"%.1f\" text-anchor=\"%s\" fill=\"%s\">%s</text>",
                x, y + BASELINE, anchor.name().toLowerCase(Locale.ROOT), colour, escaped(text));
    }

    void line(List<Point2D> points, String colour, double width, boolean isDashed) {
        String coordinates = points.stream()
                .map(point -> String.format(Locale.ROOT, "%.1f,%.1f", point.getX(), point.getY()))
                .collect(joining(" "));
        add(
                "<polyline points=\"%s\" fill=\"none\" stroke=\"%s\" stroke-width=\"%.1f\"%s/>",
                coordinates, colour, width, isDashed ? " stroke-dasharray=\"5 3\"" : "");
    }

    String document(String title, double height) {
        return String.format(
                Locale.ROOT,
                DOCUMENT,
                WIDTH,
                height,
                ENLARGEMENT * WIDTH,
                ENLARGEMENT * height,
                escaped(title),
                elements);
    }

    String elements() {
        return elements.toString();
    }

    static String escaped(String text) {
        return Excerpt.escaped(text).replace("&", "&amp;").replace("<", "&lt;").replace(">", "&gt;");
    }
}
