package score.plot;

import java.awt.geom.Point2D;
import java.awt.geom.Rectangle2D;
import java.util.List;
import score.plot.Axis.Scale;
import score.plot.Svg.Anchor;

/** A chart's axes, fitted to its points. It converts their units to the picture's coordinates. */
final class Frame {
    /** The height with the axes' names. */
    static final double HEIGHT = 258;

    static final double TOP = 30;
    static final double BOTTOM = 222;

    private static final double TITLE_HEIGHT = 16;
    private static final double PADDING = 6;
    private static final int MAX_TICKS_ACROSS = 8;
    private static final int MAX_TICKS_UP = 11;

    private final Axis horizontal;
    private final Axis vertical;
    private final Scale across;
    private final Scale up;
    private final double left;
    private final double right;

    Frame(Axis horizontal, Axis vertical, List<Point> points) {
        this.horizontal = horizontal;
        this.vertical = vertical;
        across = horizontal.fittedTo(points.stream().mapToDouble(Point::x), MAX_TICKS_ACROSS);
        up = vertical.fittedTo(points.stream().mapToDouble(Point::y), MAX_TICKS_UP);
        double widest = up.ticks().stream().mapToDouble(Frame::width).max().orElseThrow();
        left = Math.max(widest + 2 * PADDING, width(across.ticks().getFirst()) / 2);
        right = Svg.WIDTH - PADDING - width(across.ticks().getLast()) / 2;
    }

    double x(double value) {
        return left + (right - left) * across.fraction().applyAsDouble(value);
    }

    private double y(double value) {
        return BOTTOM - (BOTTOM - TOP) * up.fraction().applyAsDouble(value);
    }

    Point2D at(Point point) {
        return new Point2D.Double(x(point.x()), y(point.y()));
    }

    /** Returns the area in which a name covers none of the axes' text. */
    Rectangle2D room() {
        return new Rectangle2D.Double(left, TITLE_HEIGHT, Svg.WIDTH - left, BOTTOM + PADDING - TITLE_HEIGHT);
    }

    void draw(Svg svg) {
        svg.text(vertical.name(), PADDING, TITLE_HEIGHT - PADDING, Anchor.START, "class=\"axis\"");
        svg.text(horizontal.name(), (left + right) / 2, HEIGHT - 1.5 * PADDING, Anchor.MIDDLE, "class=\"axis\"");
        for (double tick : up.ticks()) {
            svg.line("grid", new Point2D.Double(left, y(tick)), new Point2D.Double(right, y(tick)));
            svg.text(Axis.label(tick), left - PADDING, y(tick), Anchor.END, "class=\"tick\"");
        }
        double last = across.ticks().getLast();
        double occupied = Double.NEGATIVE_INFINITY;
        for (double tick : across.ticks()) {
            svg.line("grid", new Point2D.Double(x(tick), TOP), new Point2D.Double(x(tick), BOTTOM));
            double end = x(tick) + width(tick) / 2;
            boolean hasRoom = end - width(tick) >= occupied && end <= x(last) - width(last) / 2;
            if (hasRoom || tick == last) {
                svg.text(Axis.label(tick), x(tick), BOTTOM + 2 * PADDING + 1, Anchor.MIDDLE, "class=\"tick\"");
                occupied = end + 2;
            }
        }
    }

    private static double width(double tick) {
        return Svg.width(Axis.label(tick), false);
    }
}
