package score.plot;

import static java.util.stream.Collectors.joining;

import bench.report.Excerpt;
import java.awt.geom.Point2D;
import java.util.List;
import java.util.Locale;

/**
 * Writes the elements of a plot. It is as narrow as a phone. A wider screen shows it enlarged, and the theme's
 * {@code pictures.css} then keeps its text, lines and dots from growing as much.
 */
final class Svg {
    static final int WIDTH = 380;
    static final double TEXT_HEIGHT = 13;

    private static final double ENLARGEMENT = 2.2;
    private static final double ARROWHEAD = 6;
    private static final double ARROWHEAD_ANGLE = 0.45;
    private static final double FONT_SIZE = 12;
    private static final double BOLD = 1.13;

    /** The scripts from this code point on, such as Chinese, may have square characters. */
    private static final int FIRST_WIDE_SCRIPT = 0x1100;

    private static final String DOCUMENT = """
        <svg xmlns="http://www.w3.org/2000/svg" class="plot" role="img" preserveAspectRatio="xMinYMin" \
        viewBox="0 0 %d %.0f" width="%.0f" height="%.0f">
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
    void text(String text, double x, double y, Anchor anchor, String attributes) {
        add(
                "<text x=\"%.1f\" y=\"%.1f\" text-anchor=\"%s\" %s>%s</text>",
                x, y, anchor.name().toLowerCase(Locale.ROOT), attributes, escaped(text));
    }

    /** @param kind its class in {@code pictures.css} */
    void line(String kind, Point2D... points) {
        add("<polyline class=\"%s\" points=\"%s\"/>", kind, coordinates(List.of(points)));
    }

    void line(String kind, String design, List<Point2D> points) {
        add("<polyline class=\"%s\" %s points=\"%s\"/>", kind, Palette.attributes(design), coordinates(points));
    }

    private static String coordinates(List<Point2D> points) {
        return points.stream()
                .map(point -> String.format(Locale.ROOT, "%.1f,%.1f", point.getX(), point.getY()))
                .collect(joining(" "));
    }

    /** The {@link Palette} adds its shape. */
    void dot(String design, Point2D centre, boolean isHollow) {
        add(
                "<path class=\"%s\" %s d=\"M%s\"/>",
                isHollow ? "dot hollow" : "dot", Palette.attributes(design), coordinates(List.of(centre)));
    }

    void shade(double left, double top, double right, double bottom) {
        add(
                "<rect class=\"cut\" x=\"%.1f\" y=\"%.1f\" width=\"%.1f\" height=\"%.1f\"/>",
                left, top, right - left, bottom - top);
    }

    /** Leaves room for a dot at each end, and draws nothing if that leaves no room for the head. */
    void arrow(String kind, Point2D from, Point2D to) {
        double gap = PointLabels.Dot.RADIUS + 2;
        if (from.distance(to) < 2 * gap + ARROWHEAD) {
            return;
        }
        double back = Math.atan2(from.getY() - to.getY(), from.getX() - to.getX());
        Point2D tip = moved(to, back, gap);
        Point2D oneBarb = moved(tip, back - ARROWHEAD_ANGLE, ARROWHEAD);
        Point2D otherBarb = moved(tip, back + ARROWHEAD_ANGLE, ARROWHEAD);
        line(kind, moved(from, back, -gap), tip, oneBarb, tip, otherBarb);
    }

    private static Point2D moved(Point2D point, double angle, double distance) {
        return new Point2D.Double(point.getX() + distance * Math.cos(angle), point.getY() + distance * Math.sin(angle));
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
