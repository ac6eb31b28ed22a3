package plot;

import java.awt.geom.Line2D;
import java.awt.geom.Point2D;
import java.awt.geom.Rectangle2D;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jsoup.nodes.Element;

/** Writes names beside the points of a drawn chart, where they cover no point, line or other name. */
final class PointLabels {
    private static final double CHARACTER_WIDTH = 7;
    private static final double TEXT_HEIGHT = 13;
    private static final double BASELINE = 10;
    private static final double POINT_RADIUS = 4;
    private static final double GAP = 9;
    private static final double CLEARANCE = 3;

    /** A name that is further above or below its point gets a line to it. */
    private static final double NEAR = 12;

    private static final int MAX_SHIFT = 340;
    private static final String GRID_LINES = "line[stroke*=--rule]";
    private static final Pattern VERTEX = Pattern.compile("([ML])(-?[\\d.]+) (-?[\\d.]+)");
    private static final Pattern TRANSLATION = Pattern.compile("translate\\((-?[\\d.]+)");

    private record Place(Point2D point, Rectangle2D box) {
        boolean isRight() {
            return box.getMinX() > point.getX();
        }

        double nearEdge() {
            return isRight() ? box.getMinX() : box.getMaxX();
        }

        Optional<Line2D> leader() {
            return Math.abs(box.getCenterY() - point.getY()) > NEAR
                    ? Optional.of(new Line2D.Double(point.getX(), point.getY(), nearEdge(), box.getCenterY()))
                    : Optional.empty();
        }
    }

    private final List<Element> points;
    private final double pictureWidth;
    private final double bottom;
    private final List<Line2D> lines = new ArrayList<>();
    private final List<Rectangle2D> labels = new ArrayList<>();

    /** @param svg as lets-plot draws it, with the same origin for the grid and all layers */
    PointLabels(Element svg, double pictureWidth) {
        this.points = svg.select("circle");
        this.pictureWidth = pictureWidth;
        this.bottom = svg.select(GRID_LINES).stream()
                .mapToDouble(line -> position(line, "x1", "y1").getY())
                .max()
                .orElse(MAX_SHIFT);
        for (Element line : svg.select("line").not(GRID_LINES)) {
            lines.add(new Line2D.Double(position(line, "x1", "y1"), position(line, "x2", "y2")));
        }
        svg.select("path[d]").forEach(this::addSegments);
    }

    private void addSegments(Element path) {
        Point2D previous = new Point2D.Double();
        for (MatchResult vertex : VERTEX.matcher(path.attr("d")).results().toList()) {
            var next = new Point2D.Double(Double.parseDouble(vertex.group(2)), Double.parseDouble(vertex.group(3)));
            if (vertex.group(1).equals("L")) {
                lines.add(new Line2D.Double(previous, next));
            }
            previous = next;
        }
    }

    /** @param names those of the points that were drawn last */
    void write(List<String> names) {
        for (int i = 0; i < names.size(); i++) {
            Element point = points.get(points.size() - names.size() + i);
            Place place = choose(point, CHARACTER_WIDTH * names.get(i).length());
            labels.add(place.box());
            place.leader().ifPresent(lines::add);
            draw(names.get(i), point, place);
        }
    }

    /** Returns the nearest of the places that collide with the fewest things. */
    private Place choose(Element circle, double width) {
        Point2D point = centre(circle);
        var room = new Rectangle2D.Double(0, -TEXT_HEIGHT, pictureWidth - originX(circle), bottom + TEXT_HEIGHT + GAP);
        List<Place> places = IntStream.iterate(0, shift -> shift < 0 ? -shift : -shift - 1)
                .limit(2 * MAX_SHIFT)
                .mapToObj(shift -> point.getY() + shift - TEXT_HEIGHT / 2)
                .flatMap(top -> Stream.of(point.getX() + GAP, point.getX() - GAP - width)
                        .map(left -> new Place(point, new Rectangle2D.Double(left, top, width, TEXT_HEIGHT))))
                .toList();
        List<Place> inside =
                places.stream().filter(place -> room.contains(place.box())).toList();
        return inside.stream()
                .filter(place -> collisions(place) == 0)
                .findFirst()
                .or(() -> inside.stream().min(Comparator.comparingLong(this::collisions)))
                .orElse(places.getFirst());
    }

    private long collisions(Place place) {
        Rectangle2D padded = grown(place.box(), CLEARANCE);
        return lines.stream().filter(padded::intersectsLine).count()
                + points.stream()
                        .map(PointLabels::centre)
                        .filter(grown(place.box(), POINT_RADIUS)::contains)
                        .count()
                + labels.stream()
                        .filter(label -> label.intersects(padded)
                                || place.leader().filter(label::intersectsLine).isPresent())
                        .count();
    }

    private static Rectangle2D grown(Rectangle2D box, double margin) {
        return new Rectangle2D.Double(
                box.getX() - margin, box.getY() - margin, box.getWidth() + 2 * margin, box.getHeight() + 2 * margin);
    }

    /** A patch of paper hides the grid behind the name. */
    private static void draw(String name, Element point, Place place) {
        Rectangle2D box = place.box();
        Element text = new Element("text")
                .attr("x", rounded(place.nearEdge()))
                .attr("y", rounded(box.getY() + BASELINE))
                .attr("fill", point.attr("fill"))
                .text(name);
        point.after(place.isRight() ? text : text.attr("text-anchor", "end"));
        text.before(new Element("rect")
                .attr("x", rounded(box.getX()))
                .attr("y", rounded(box.getY()))
                .attr("width", rounded(box.getWidth()))
                .attr("height", rounded(box.getHeight()))
                .attr("fill", "var(--paper)"));
        place.leader()
                .ifPresent(leader -> point.before(new Element("line")
                        .attr("x1", point.attr("cx"))
                        .attr("y1", point.attr("cy"))
                        .attr("x2", rounded(leader.getX2()))
                        .attr("y2", rounded(leader.getY2()))
                        .attr("stroke", point.attr("fill"))));
    }

    private static double originX(Element element) {
        return element.parents().stream()
                .filter(group -> group.nameIs("g"))
                .flatMap(group -> TRANSLATION.matcher(group.attr("transform")).results())
                .mapToDouble(translation -> Double.parseDouble(translation.group(1)))
                .sum();
    }

    private static Point2D centre(Element circle) {
        return position(circle, "cx", "cy");
    }

    private static Point2D position(Element element, String x, String y) {
        return new Point2D.Double(Double.parseDouble(element.attr(x)), Double.parseDouble(element.attr(y)));
    }

    private static String rounded(double coordinate) {
        return String.valueOf(Math.round(coordinate));
    }
}
