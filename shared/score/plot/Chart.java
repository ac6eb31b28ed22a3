package score.plot;

import bench.support.WordWrap;
import java.awt.geom.Line2D;
import java.awt.geom.Point2D;
import java.awt.geom.Rectangle2D;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import score.plot.Axis.Scale;
import score.plot.PointLabels.Dot;
import score.plot.PointLabels.Label;
import score.plot.Svg.Anchor;

/**
 * Draws named points, lines and arrows on two axes, as SVG.
 *
 * <p>It uses no plotting library. Every check would load one, and lets-plot with Kotlin is 8 MB. A library would draw
 * the axes, but we would still have to rewrite its output to get the theme's colours, and to place each name nearest
 * to its own point: repelling labels, as newer versions of lets-plot offer, only keeps them apart.
 */
public final class Chart {
    private static final double HEIGHT = 310;
    private static final double TITLE_HEIGHT = 19;
    private static final double TOP = 28;
    private static final double BOTTOM = 270;
    private static final double PADDING = 6;
    private static final double LINE_HEIGHT = 16;
    private static final int KEY_COLUMNS = 48;
    private static final double ARROWHEAD = 7;
    private static final double ARROWHEAD_ANGLE = 0.45;
    private static final String SOFT = "var(--soft)";
    private static final String RULE = "var(--rule)";

    private record Line(List<Point> points, boolean isDashed) {}

    private record Mark(String name, Point point) {}

    private record Arrow(Point from, Point to) {}

    private record Band(double from, double to) {}

    /** The area inside the axes, in the picture's coordinates. */
    private record Frame(Rectangle2D box, Scale across, Scale up) {
        double x(double value) {
            return box.getMinX() + box.getWidth() * across.fraction().applyAsDouble(value);
        }

        double y(double value) {
            return box.getMaxY() - box.getHeight() * up.fraction().applyAsDouble(value);
        }

        Point2D at(Point point) {
            return new Point2D.Double(x(point.x()), y(point.y()));
        }
    }

    private final String title;
    private final Axis horizontal;
    private final Axis vertical;
    private final List<Line> lines = new ArrayList<>();
    private final List<Mark> marks = new ArrayList<>();
    private final List<Arrow> arrows = new ArrayList<>();
    private final List<Band> bands = new ArrayList<>();

    public Chart(String title, Axis horizontal, Axis vertical) {
        this.title = title;
        this.horizontal = horizontal;
        this.vertical = vertical;
    }

    /** Adds a line in the tone of its first point. */
    public void line(List<Point> points, boolean isDashed) {
        lines.add(new Line(points, isDashed));
    }

    /** Adds a solid line with a named point at its end. */
    public void line(String name, List<Point> points) {
        line(points, false);
        mark(name, points.getLast());
    }

    /** @param name empty for a point without one */
    public void mark(String name, Point point) {
        marks.add(new Mark(name, point));
    }

    /** Adds an arrow between two marks. It is left out if they are too close for its head. */
    void arrow(Point from, Point to) {
        arrows.add(new Arrow(from, to));
    }

    /** Shades a range of the horizontal axis. */
    public void shade(double from, double to) {
        bands.add(new Band(from, to));
    }

    public String svg() {
        var svg = new Svg();
        Frame frame = frame();
        drawAxes(svg, frame);
        for (Band band : bands) {
            svg.add(
                    "<rect class=\"cut\" x=\"%.1f\" y=\"%.1f\" width=\"%.1f\" height=\"%.1f\"/>",
                    frame.x(band.from), TOP, frame.x(band.to) - frame.x(band.from), BOTTOM - TOP);
        }
        var strokes = new ArrayList<Line2D>();
        for (Line line : lines) {
            List<Point2D> points = line.points.stream().map(frame::at).toList();
            svg.line(points, line.points.getFirst().tone().colour(), line.isDashed ? 1.2 : 1.8, line.isDashed);
            for (int i = 1; i < points.size(); i++) {
                strokes.add(new Line2D.Double(points.get(i - 1), points.get(i)));
            }
        }
        for (Arrow arrow : arrows) {
            var shaft = new Line2D.Double(frame.at(arrow.from), frame.at(arrow.to));
            drawArrow(svg, shaft.getP1(), shaft.getP2());
            strokes.add(shaft);
        }
        List<Dot> dots = marks.stream()
                .map(mark -> new Dot(mark.name, frame.at(mark.point), mark.point.tone()))
                .toList();
        var room = new Rectangle2D.Double(frame.box.getX(), TITLE_HEIGHT, frame.box.getWidth(), BOTTOM - TITLE_HEIGHT);
        var labels = new PointLabels(dots, strokes, room);
        dots.stream().filter(dot -> dot.name().isEmpty()).forEach(dot -> drawDot(svg, dot));
        labels.placed().forEach(label -> drawLabel(svg, label));
        return svg.document(title, drawKey(svg, labels.key()));
    }

    private Frame frame() {
        List<Point> points = Stream.concat(
                        lines.stream().flatMap(line -> line.points.stream()),
                        marks.stream().map(Mark::point))
                .toList();
        Scale up = vertical.fittedTo(points.stream().mapToDouble(Point::y));
        double tickWidth = up.ticks().stream()
                .map(Axis::label)
                .mapToDouble(label -> Svg.width(label, false))
                .max()
                .orElse(0);
        double left = tickWidth + 2 * PADDING;
        var box = new Rectangle2D.Double(left, TOP, Svg.WIDTH - PADDING - left, BOTTOM - TOP);
        return new Frame(box, horizontal.fittedTo(points.stream().mapToDouble(Point::x)), up);
    }

    private void drawAxes(Svg svg, Frame frame) {
        svg.text(vertical.name(), PADDING, 2 * PADDING, Anchor.START, SOFT);
        svg.text(horizontal.name(), frame.box.getCenterX(), HEIGHT - 2 * PADDING, Anchor.MIDDLE, SOFT);
        for (double tick : frame.up.ticks()) {
            double y = frame.y(tick);
            drawRule(svg, frame.box.getMinX(), y, frame.box.getMaxX(), y);
            svg.text(Axis.label(tick), frame.box.getMinX() - PADDING, y, Anchor.END, SOFT);
        }
        double occupied = 0;
        for (double tick : frame.across.ticks()) {
            double x = frame.x(tick);
            double halfWidth = Svg.width(Axis.label(tick), false) / 2;
            drawRule(svg, x, TOP, x, BOTTOM);
            if (x - halfWidth >= occupied && x + halfWidth <= Svg.WIDTH) {
                svg.text(Axis.label(tick), x, BOTTOM + 2 * PADDING, Anchor.MIDDLE, SOFT);
                occupied = x + halfWidth;
            }
        }
    }

    private static void drawRule(Svg svg, double x1, double y1, double x2, double y2) {
        svg.line(List.of(new Point2D.Double(x1, y1), new Point2D.Double(x2, y2)), RULE, 0.7, false);
    }

    private static void drawArrow(Svg svg, Point2D from, Point2D to) {
        double gap = Dot.RADIUS + 2;
        if (from.distance(to) < 2 * gap + ARROWHEAD) {
            return;
        }
        double back = Math.atan2(from.getY() - to.getY(), from.getX() - to.getX());
        Point2D tip = moved(to, back, gap);
        Point2D oneBarb = moved(tip, back - ARROWHEAD_ANGLE, ARROWHEAD);
        Point2D otherBarb = moved(tip, back + ARROWHEAD_ANGLE, ARROWHEAD);
        svg.add("<g class=\"step\">");
        svg.line(List.of(moved(from, back, -gap), tip), SOFT, 1.2, false);
        svg.line(List.of(oneBarb, tip, otherBarb), SOFT, 1.2, false);
        svg.add("</g>");
    }

    private static Point2D moved(Point2D point, double angle, double distance) {
        return new Point2D.Double(point.getX() + distance * Math.cos(angle), point.getY() + distance * Math.sin(angle));
    }

    private static void drawDot(Svg svg, Dot dot) {
        svg.add(
                "<circle cx=\"%.1f\" cy=\"%.1f\" r=\"%.1f\" fill=\"%s\"/>",
                dot.centre().getX(), dot.centre().getY(), Dot.RADIUS, dot.tone().colour());
    }

    private static void drawLabel(Svg svg, Label label) {
        svg.add("<g class=\"named\">");
        label.dots().forEach(dot -> drawDot(svg, dot));
        svg.text(
                label.text(),
                label.x(),
                label.box().getCenterY(),
                label.anchor(),
                label.tone().colour());
        svg.add("</g>");
    }

    /** Returns the height of the picture with the key below it. */
    private static double drawKey(Svg svg, List<String> key) {
        double height = HEIGHT;
        for (String entry : key) {
            for (String row : new WordWrap(KEY_COLUMNS).rows(entry, 0)) {
                svg.text(row, PADDING, height + PADDING, Anchor.START, SOFT);
                height += LINE_HEIGHT;
            }
        }
        return height;
    }
}
