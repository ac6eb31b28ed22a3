package plot;

import static java.util.stream.Collectors.joining;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;
import org.jetbrains.letsPlot.commons.geometry.DoubleVector;
import org.jetbrains.letsPlot.core.util.PlotSvgExportCommon;
import org.jsoup.Jsoup;
import org.jsoup.nodes.Entities;
import org.jsoup.parser.Parser;
import tools.jackson.core.json.JsonReadFeature;
import tools.jackson.core.type.TypeReference;
import tools.jackson.databind.json.JsonMapper;

/**
 * A plot by lets-plot, described as its front ends for Python and Kotlin do it, in JSON. We add the theme's colours, and names
 * beside points that cover nothing.
 */
public final class Chart {
    private static final int WIDTH = 760;
    private static final int HEIGHT = 430;
    private static final int RIGHT = 100; // for names of points at the edge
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
    public record Axis(String name, String scale) {
        /** @param margin the room at both ends, as a fraction of the range */
        public static Axis fromZero(String name, double max, double margin) {
            return new Axis(name, "limits: [0.0, " + max + "], expand: [" + margin + ", 0.0]");
        }

        /** Around all of these values, with some room. */
        public static Axis logarithmic(String name, DoubleStream values) {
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

    public record Point(double x, double y, String colour) {}

    private final List<Point> marks = new ArrayList<>();
    private final List<String> markNames = new ArrayList<>();
    private final String title;
    private final Axis x;
    private final Axis y;
    private final List<String> layers = new ArrayList<>();

    public Chart(String title, Axis x, Axis y) {
        this.title = title;
        this.x = x;
        this.y = y;
    }

    /**
     * @param options of the library for what is drawn
     * @param rows records, whose fields the options name
     */
    public void add(String options, List<? extends Record> rows) {
        var columns = new LinkedHashMap<String, List<Object>>();
        for (var row : rows)
            JSON.convertValue(row, OBJECT)
                    .forEach((field, value) -> columns.computeIfAbsent(field, name -> new ArrayList<>())
                            .add(value));
        layers.add("{%s, data: %s}".formatted(options, JSON.writeValueAsString(columns)));
    }

    /** @param geometry the library's options for what joins the points */
    public void add(String geometry, double size, List<Point> points) {
        add(geometry + ", mapping: {x: 'x', y: 'y', color: 'colour'}, size: " + size, points);
    }

    /** Adds a line with its name at its end. */
    public void line(String name, double size, List<Point> points) {
        add("geom: 'line'", size, points);
        mark(name, points.getLast());
    }

    public void mark(String name, Point point) {
        markNames.add(name);
        marks.add(point);
    }

    /** Draws the chart, with the marks on top. */
    public String svg() {
        add("geom: 'point'", 3.0, marks);
        return svg(markNames);
    }

    /** @param names of the points that were added last */
    public String svg(List<String> names) {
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
        new PointLabels(svg, WIDTH - 12).write(names);
        return SVG.formatted(
                WIDTH,
                HEIGHT,
                Entities.escape(title),
                svg.selectFirst("svg").html().strip());
    }
}
