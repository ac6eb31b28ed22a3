package site;

import static java.util.stream.Collectors.joining;

import java.awt.geom.Rectangle2D;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jetbrains.letsPlot.commons.geometry.DoubleVector;
import org.jetbrains.letsPlot.core.util.PlotSvgExportCommon;
import org.jsoup.Jsoup;
import org.jsoup.nodes.Element;
import org.jsoup.nodes.Entities;
import org.jsoup.parser.Parser;
import tools.jackson.core.json.JsonReadFeature;
import tools.jackson.core.type.TypeReference;
import tools.jackson.databind.json.JsonMapper;

/**
 * A plot by lets-plot, described as its front ends for Python and Kotlin do it, in JSON. We add the theme's colours, and names
 * beside points that cover nothing.
 */
final class Chart {
    private static final int WIDTH = 760;
    private static final int HEIGHT = 430;
    private static final int RIGHT = 100; // for names of points at the edge
    private static final double LETTER = 7;
    private static final double GAP = 9; // between a point and its name
    private static final double LEADING = 4; // between two names, one above the other
    private static final double ROOM = 1.25;

    /** Those of the theme that plots have. The library wants numbers, so each goes through it as that of its place. */
    private static final List<String> COLOURS = List.of("--ink", "--rule", "--link", "--fault");

    /** The library's own style, what it cuts off, names by chance, and more decimals than one sees. */
    private static final String NEEDLESS = "(?s)<style.*?</style>|<defs>.*?</defs>|(?<=\n)\\s+"
            + "| (id|clip-path|clip-bounds-jfx)=\"[^\"]*\"|(?<=\\.\\d\\d)\\d+(?=[^<>]*>)|\\.0(?=\\s*</text>)";

    private static final String PLOT = """
        {kind: 'plot', ggtitle: {subtitle: '%s'}, layers: [%s],
         scales: [{aesthetic: 'x', name: '%s', %s}, {aesthetic: 'y', %s}, {aesthetic: 'color', scale_mapper_kind: 'identity'}],
         theme: {name: 'none', legend_position: 'none', axis_title_y: 'blank', axis_line: 'blank', axis_ticks: 'blank',
          axis_text_x: {angle: 0.0, blank: false}, panel_background: 'blank', panel_border: 'blank', plot_background: 'blank',
          panel_grid: {color: '--rule', blank: false}, panel_grid_minor: 'blank'}}
        """;

    private static final String SVG = """
        <svg xmlns="http://www.w3.org/2000/svg" class="plot" role="img" viewBox="0 0 %1$d %2$d" width="%1$d" height="%2$d">
        <title>%3$s</title>
        <rect class="paper" width="100%%" height="100%%"/>
        <g transform="translate(6 6)">
        %4$s
        </g>
        </svg>
        """;

    private static final JsonMapper JSON = JsonMapper.builder()
            .enable(JsonReadFeature.ALLOW_SINGLE_QUOTES, JsonReadFeature.ALLOW_UNQUOTED_PROPERTY_NAMES)
            .build();
    private static final TypeReference<Map<String, Object>> OBJECT = new TypeReference<>() {};

    /** An axis with the library's options for its scale. */
    record Axis(String name, String scale) {
        /** @param margin the room at both ends, as a fraction of the range */
        static Axis fromZero(String name, double max, double margin) {
            return new Axis(name, "limits: [0.0, " + max + "], expand: [" + margin + ", 0.0]");
        }

        /** Around all of these values, with some room. */
        static Axis logarithmic(String name, DoubleStream values) {
            var range = values.summaryStatistics();
            double ratio = range.getMax() / range.getMin();
            var factors = ratio < 8 ? List.of(1, 1.5, 2, 3, 5, 7) : ratio < 2000 ? List.of(1, 2, 5) : List.of(1);
            var breaks = IntStream.range(-2, 5)
                    .boxed()
                    .flatMap(power -> factors.stream().map(factor -> factor + "e" + power))
                    .collect(joining(","));
            return new Axis(
                    name,
                    "trans: 'log10', breaks: [%s], limits: [%s, %s], expand: [0.0, 0.0]"
                            .formatted(breaks, range.getMin() / ROOM, range.getMax() * ROOM));
        }
    }

    record Point(double x, double y, String colour) {}

    private final List<Point> marks = new ArrayList<>();
    private final List<String> markNames = new ArrayList<>();
    private final String title;
    private final Axis x;
    private final Axis y;
    private final List<String> layers = new ArrayList<>();

    Chart(String title, Axis x, Axis y) {
        this.title = title;
        this.x = x;
        this.y = y;
    }

    /**
     * @param options of the library for what is drawn
     * @param rows records, whose fields the options name
     */
    void add(String options, List<? extends Record> rows) {
        var columns = new LinkedHashMap<String, List<Object>>();
        for (var row : rows)
            JSON.convertValue(row, OBJECT)
                    .forEach((field, value) -> columns.computeIfAbsent(field, name -> new ArrayList<>())
                            .add(value));
        layers.add("{%s, data: %s}".formatted(options, JSON.writeValueAsString(columns)));
    }

    /** @param geometry the library's options for what joins the points */
    void add(String geometry, double size, List<Point> points) {
        add(geometry + ", mapping: {x: 'x', y: 'y', color: 'colour'}, size: " + size, points);
    }

    /** Adds a line with its name at its end. */
    void line(String name, double size, List<Point> points) {
        add("geom: 'line'", size, points);
        mark(name, points.getLast());
    }

    void mark(String name, Point point) {
        markNames.add(name);
        marks.add(point);
    }

    /** Draws the chart, with the marks on top. */
    String svg() {
        add("geom: 'point'", 3.0, marks);
        return svg(markNames);
    }

    /** @param names of the points that were added last */
    String svg(List<String> names) {
        synchronized (Chart.class) { // the library does not promise to be thread-safe
            return render(names);
        }
    }

    private String render(List<String> names) {
        var plot = PLOT.formatted(y.name, String.join(",", layers), x.name, x.scale, y.scale);
        for (int i = 0; i < COLOURS.size(); i++) plot = plot.replace(COLOURS.get(i), "#00000" + i);
        var drawn = PlotSvgExportCommon.INSTANCE.buildSvgImageFromRawSpecs(
                JSON.readValue(plot, OBJECT),
                new DoubleVector(WIDTH - RIGHT, HEIGHT - 12),
                (width, height, pixels) -> "",
                true);
        for (int i = 0; i < COLOURS.size(); i++)
            drawn = drawn.replaceAll("#00000%1$d|rgb\\(0,0,%1$d\\)".formatted(i), "var(" + COLOURS.get(i) + ")");
        var svg = Jsoup.parse(drawn.replaceAll(NEEDLESS, ""), Parser.xmlParser());
        svg.outputSettings().prettyPrint(false);
        var points = svg.select("circle");
        double bottom = svg.select("line").stream()
                .mapToDouble(line -> number(line, "y1"))
                .max()
                .orElse(HEIGHT);
        name(points.subList(points.size() - names.size(), points.size()), names, bottom);
        return SVG.formatted(
                WIDTH,
                HEIGHT,
                Entities.escape(title),
                svg.selectFirst("svg").html().strip());
    }

    /**
     * Writes each name beside its point, as little higher or lower as it takes to cover no other name and no point. At the right
     * end, where lines end, it is always on the right.
     *
     * @param bottom where the axis is, below which there are no names
     */
    private static void name(List<Element> points, List<String> names, double bottom) {
        var taken = new ArrayList<Rectangle2D>();
        for (var point : points) taken.add(box(point, -4, 0, 8));
        double end = points.stream().mapToDouble(Chart::x).max().orElse(0);
        for (int i = 0; i < names.size(); i++) {
            var point = points.get(i);
            double width = LETTER * names.get(i).length();
            var box = IntStream.iterate(0, shift -> shift > 0 ? -shift : 1 - shift)
                    .limit(2 * HEIGHT)
                    .filter(shift -> y(point) + shift >= 0 && y(point) + shift <= bottom)
                    .boxed()
                    .flatMap(shift -> Stream.of(box(point, GAP, shift, width), box(point, -GAP - width, shift, width)))
                    .filter(place -> place.x > x(point) || place.x >= 0 && x(point) < end)
                    .filter(place -> taken.stream().noneMatch(place::intersects))
                    .findFirst()
                    .orElse(box(point, GAP, 0, width)); // there is no room, so it covers something
            taken.add(new Rectangle2D.Double(box.x, box.y - LEADING, box.width, box.height + 2 * LEADING));
            write(names.get(i), point, box);
        }
    }

    /** With a line to the point where it is higher or lower. */
    private static void write(String name, Element point, Rectangle2D box) {
        double y = y(point);
        boolean isRight = box.getMinX() > x(point);
        var end = String.valueOf(Math.round(isRight ? box.getMinX() : box.getMaxX()));
        var text = new Element("text")
                .attr("x", end)
                .attr("y", String.valueOf(Math.round(box.getMinY() + 10)))
                .attr("fill", point.attr("fill"))
                .text(name);
        point.after(isRight ? text : text.attr("text-anchor", "end"));
        if (y < box.getMinY() || y > box.getMaxY())
            point.before(new Element("line")
                    .attr("x1", point.attr("cx"))
                    .attr("y1", point.attr("cy"))
                    .attr("x2", end)
                    .attr("y2", String.valueOf(Math.round(box.getCenterY())))
                    .attr("stroke", point.attr("fill")));
    }

    /** @param right from the point to where it begins */
    private static Rectangle2D.Double box(Element point, double right, double down, double width) {
        return new Rectangle2D.Double(x(point) + right, y(point) + down - 6, width, 13);
    }

    private static double x(Element point) {
        return number(point, "cx");
    }

    private static double y(Element point) {
        return number(point, "cy");
    }

    private static double number(Element element, String attribute) {
        return Double.parseDouble(element.attr(attribute));
    }
}
