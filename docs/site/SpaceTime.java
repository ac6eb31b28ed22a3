package site;

import static site.RecordedRun.isClient;

import java.awt.geom.Rectangle2D;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jsoup.nodes.Entities;
import site.RecordedRun.Change;
import site.RecordedRun.Fault;
import site.RecordedRun.Message;
import site.TextLayout.Place;
import tools.jackson.databind.JsonNode;

/**
 * A shrunk run as a space-time diagram (Lamport, 1978): a line a process, time runs down, a message is an arrow from when it set
 * out to when it arrived. Distances in time are not to scale: between two moments is room for their labels, and a little more
 * where more time passes. What the story calls the cause is highlighted.
 */
public final class SpaceTime {
    private static final int LEFT = 78;
    private static final int TOP = 46;
    private static final int FIRST_PROCESS = LEFT + 30;
    private static final int PAGE_WIDTH = 960; // the book's column; a wider diagram would be scaled down
    private static final int MIN_LANE = 168;
    private static final int MAX_LANE = 320;
    private static final int MIN_MARGIN = 40;
    private static final int PADDING = 9; // between a text and the line of a process
    private static final int BASELINE = 11; // below the top of a line of text
    private static final double ROW = 27;
    private static final int WIDEST = 30;

    private final JsonNode report;
    private final FailureExcerpt excerpt;
    private final List<Message> messages;
    private final List<Change> changes;
    private final List<Fault> spells;
    private final List<String> processes;
    private final double lane; // the distance between two neighboring processes
    private final Map<Double, Double> ys = new TreeMap<>();
    private final StringBuilder svg = new StringBuilder();

    /** @param report the data of the HTML report of an explained failure */
    public SpaceTime(JsonNode report) {
        this.report = report;
        this.excerpt = new FailureExcerpt(report);
        this.messages = excerpt.messages();
        this.changes = excerpt.changes();
        this.spells = excerpt.faults();
        this.processes = processes();
        this.lane = laneWidth();
        place();
    }

    /** Nodes by their numbers, stores after them, and each client beside the node that it asks. */
    private List<String> processes() {
        var all = new TreeSet<String>();
        for (var message : messages) all.addAll(List.of(message.from(), message.to()));
        changes.forEach(change -> all.add(change.node()));
        all.addAll(excerpt.nodes());
        var servers = all.stream().filter(name -> !isClient(name)).toList();
        var order = new ArrayList<String>();
        for (var server : servers) {
            boolean isLast = server.equals(servers.getLast()) && servers.size() > 1;
            if (isLast) order.add(server);
            for (var message : messages)
                if (isClient(message.from()) && message.to().equals(server) && !order.contains(message.from()))
                    order.add(message.from());
            if (!isLast) order.add(server);
        }
        all.stream().filter(name -> !order.contains(name)).forEach(order::add);
        return order;
    }

    /** Returns the width that the longest text needs, as far as the page allows. */
    private double laneWidth() {
        Stream<Double> labels = messages.stream().map(message -> roomFor(content(message)) / lanesCrossed(message));
        Stream<Double> notes =
                changes.stream().map(change -> roomFor(Label.change(excerpt.describe(change), Integer.MAX_VALUE)));
        double needed = Stream.concat(labels, notes).reduce(0d, Math::max);
        double available = (double) (PAGE_WIDTH - FIRST_PROCESS - MIN_MARGIN) / Math.max(1, processes.size() - 1);
        return Math.max(MIN_LANE, Math.min(Math.ceil(needed), Math.min(MAX_LANE, available)));
    }

    private int lanesCrossed(Message message) {
        return Math.max(1, Math.abs(processes.indexOf(message.to()) - processes.indexOf(message.from())));
    }

    private static double roomFor(String text) {
        return TextLayout.width(text) + 2 * PADDING;
    }

    private int charactersIn(int lanes) {
        return (int) ((lanes * lane - 2 * PADDING) / TextLayout.CHARACTER_WIDTH);
    }

    /** Returns the message's content without the logs that have no new entries. */
    private static String content(Message message) {
        return message.content().replaceAll("\\w+: \\[\\](, )?", "");
    }

    private String note(Change change) {
        return Label.change(excerpt.describe(change), charactersIn(1));
    }

    /** Returns the extra height needed above and below a moment that has several notes. */
    private double roomForNotes(double moment) {
        long notes = changes.stream().filter(change -> change.time() == moment).count();
        return TextLayout.LINE_HEIGHT * Math.max(0, notes - 1);
    }

    /** Gives every moment its place on the page. */
    private void place() {
        var moments = new TreeSet<Double>();
        for (var message : messages) {
            moments.add(message.departure());
            moments.add(message.end());
        }
        changes.forEach(change -> moments.add(change.time()));
        double first = moments.isEmpty() ? 0 : moments.first();
        double last = moments.isEmpty() ? 0 : moments.last();
        for (var spell : spells) {
            if (spell.begin() > first && spell.begin() < last) moments.add(spell.begin());
            if (spell.end() > first && spell.end() < last) moments.add(spell.end());
        }
        double y = TOP + ROW;
        double before = first;
        for (double moment : moments) {
            double passed = moment - before;
            if (moment > first) y += passed == 0 ? 0 : ROW + Math.min(40, 9 * Math.log10(1 + passed));
            y += roomForNotes(moment);
            ys.put(moment, y);
            y += roomForNotes(moment);
            before = moment;
        }
    }

    private double x(String process) {
        return FIRST_PROCESS + lane * processes.indexOf(process);
    }

    private double y(double moment) {
        var exact = ys.get(moment);
        if (exact != null) return exact;
        double below = TOP + 4;
        for (var each : ys.entrySet()) if (each.getKey() <= moment) below = each.getValue();
        return below;
    }

    /** The right margin takes the last process's notes and the names of faults, as far as the page allows. */
    private double width() {
        Stream<String> notes = changes.stream()
                .filter(change -> change.node().equals(processes.getLast()))
                .map(this::note);
        double needed = Stream.concat(notes, spells.stream().map(SpaceTime::name))
                .map(SpaceTime::roomFor)
                .reduce(0d, Math::max);
        double last = processes.isEmpty() ? FIRST_PROCESS : x(processes.getLast());
        return last + Math.max(MIN_MARGIN, Math.min(Math.ceil(needed), PAGE_WIDTH - last));
    }

    private double height() {
        return ys.keySet().stream()
                        .mapToDouble(moment -> y(moment) + roomForNotes(moment))
                        .max()
                        .orElse(TOP)
                + 34;
    }

    public String svg() {
        var title = report.get("subject").stringValue() + ": "
                + report.at("/explanation/anomaly").stringValue();
        add(
                "<svg xmlns=\"http://www.w3.org/2000/svg\" class=\"spacetime\" role=\"img\" viewBox=\"0 0 %.0f %.0f\""
                        + " width=\"%.0f\" height=\"%.0f\">\n<title>%s</title>\n<desc>%s</desc>\n",
                width(),
                height(),
                width(),
                height(),
                text(title),
                text(report.at("/explanation/why").stringValue()));
        add("<rect class=\"paper\" width=\"100%%\" height=\"100%%\"/>\n");
        spells.forEach(this::spell);
        for (var process : processes) life(process);
        times();
        var layout = new TextLayout(new Rectangle2D.Double(LEFT, TOP - 8, width() - LEFT, height() - TOP + 8));
        messages.forEach(message -> arrow(message, layout));
        messages.forEach(message -> label(message, layout));
        spells.forEach(spell -> label(spell, layout));
        notes(layout);
        add("</svg>\n");
        return svg.toString();
    }

    private void add(String format, Object... values) {
        svg.append(String.format(Locale.ROOT, format, values));
    }

    private static String text(String words) {
        return Entities.escape(words);
    }

    private void spell(Fault spell) {
        double begin = Math.max(TOP, y(spell.begin()));
        add(
                "<rect class=\"cut\" x=\"%d\" y=\"%.1f\" width=\"%.1f\" height=\"%.1f\"/>\n",
                LEFT, begin, width() - LEFT, Math.max(6, y(spell.end()) - begin));
    }

    private static String name(Fault spell) {
        return spell.description().length() <= WIDEST
                ? spell.description()
                : spell.description().replaceFirst("[:,].*", "");
    }

    /** Writes the fault's name in a corner of its band. */
    private void label(Fault spell, TextLayout layout) {
        double width = TextLayout.width(name(spell));
        double begin = Math.max(TOP, y(spell.begin()));
        double lastLine = Math.max(begin + 6, y(spell.end())) - TextLayout.LINE_HEIGHT - 4;
        var corners = new ArrayList<Place>();
        for (double top : List.of(lastLine, begin + 4)) {
            for (double left : List.of(width() - PADDING - width, (double) FIRST_PROCESS + PADDING)) {
                corners.add(Place.upright(left, top, width, TextLayout.LINE_HEIGHT));
            }
        }
        Rectangle2D box = layout.choose(corners).box();
        add(
                "<text class=\"label fault\" x=\"%.1f\" y=\"%.1f\" text-anchor=\"end\">%s</text>\n",
                box.getMaxX(), box.getMinY() + BASELINE, text(name(spell)));
    }

    private void life(String process) {
        add(
                "<line class=\"life\" x1=\"%1$.1f\" y1=\"%2$d\" x2=\"%1$.1f\" y2=\"%3$.1f\"/>\n",
                x(process), TOP - 8, height() - 12);
        add(
                "<text class=\"name%s\" x=\"%.1f\" y=\"%d\">%s</text>\n",
                isClient(process) ? " client" : "", x(process), TOP - 18, text(process));
    }

    private void times() {
        double before = Double.NaN;
        double lastY = -100;
        for (var moment : ys.entrySet()) {
            double passed = moment.getKey() - before;
            if (passed > 50)
                add(
                        "<text class=\"gap\" x=\"%d\" y=\"%.1f\">⋮</text>\n",
                        LEFT - 22, (lastY + moment.getValue()) / 2 + 4);
            add(
                    "<text class=\"time\" x=\"%d\" y=\"%.1f\">%s</text>\n",
                    LEFT - 8, moment.getValue() + 4, time(moment.getKey()));
            before = moment.getKey();
            lastY = moment.getValue();
        }
    }

    private static String time(double millis) {
        return millis < 10_000
                ? String.format(Locale.ROOT, millis < 100 ? "%.1f ms" : "%.0f ms", millis)
                : String.format(Locale.ROOT, "%.3f s", millis / 1000);
    }

    /** How far to the right it comes: one that is lost does not come all the way. */
    private double reach(Message message) {
        return (message.isLost() ? 0.78 : 1) * (x(message.to()) - x(message.from()));
    }

    private void arrow(Message message, TextLayout layout) {
        double x1 = x(message.from());
        double y1 = y(message.departure());
        double x2 = x1 + reach(message);
        double y2 = y(message.end());
        layout.avoidArrow(x1, y1, x2, y2);
        var kind = message.isLost() ? "lost" : excerpt.isCulprit(message.event()) ? "cause" : "";
        add("<line class=\"arrow %s\" x1=\"%.1f\" y1=\"%.1f\" x2=\"%.1f\" y2=\"%.1f\"/>\n", kind, x1, y1, x2, y2);
        if (message.isLost()) cross(x2, y2);
        else head(x1, y1, x2, y2, kind.equals("cause"));
    }

    private void head(double x1, double y1, double x2, double y2, boolean isCause) {
        double length = Math.hypot(x2 - x1, y2 - y1);
        double dx = (x2 - x1) / length;
        double dy = (y2 - y1) / length;
        add(
                "<path class=\"head%s\" d=\"M%.1f %.1f L%.1f %.1f L%.1f %.1f Z\"/>\n",
                isCause ? " fault" : "",
                x2,
                y2,
                x2 - 9 * dx + 4 * dy,
                y2 - 9 * dy - 4 * dx,
                x2 - 9 * dx - 4 * dy,
                y2 - 9 * dy + 4 * dx);
    }

    private void cross(double x, double y) {
        add("<path class=\"arrow cause\" d=\"M%.1f %.1f l10 10 m0 -10 l-10 10\"/>\n", x - 5, y - 5);
    }

    /** Writes the content along its arrow: in the middle if there is room, or else nearer to one end. */
    private void label(Message message, TextLayout layout) {
        String label = Label.cut(content(message), charactersIn(lanesCrossed(message)));
        double width = TextLayout.width(label);
        double from = x(message.from());
        double to = x(message.to());
        double slope = (y(message.end()) - y(message.departure())) / reach(message);
        double radians = Math.atan(slope);
        double slack = Math.max(0, (Math.abs(to - from) - width * Math.cos(radians)) / 2 - PADDING);
        double above = -TextLayout.LINE_HEIGHT - 2;
        double below = 3;
        var places = new ArrayList<Place>();
        for (double shift : List.of(0d, -0.5, 0.5, -1d, 1d)) {
            double x = (from + to) / 2 + shift * slack;
            double y = y(message.departure()) + slope * (x - from);
            for (double top : isBelowAnother(message) ? List.of(below, above) : List.of(above, below)) {
                var box = new Rectangle2D.Double(-width / 2, top, width, TextLayout.LINE_HEIGHT);
                places.add(new Place(x, y, radians, box));
            }
        }
        Place place = layout.choose(places);
        add(
                "<text class=\"label middle%s\" transform=\"translate(%.1f %.1f) rotate(%.1f)\" y=\"%.0f\">%s</text>\n",
                excerpt.isCulprit(message.event()) || message.isLost() ? " fault" : "",
                place.x(),
                place.y(),
                Math.toDegrees(radians),
                place.box().getMinY() + BASELINE,
                text(label));
    }

    /** Whether it meets another one between the same two processes, and is the lower one halfway. */
    private boolean isBelowAnother(Message message) {
        return messages.stream()
                .anyMatch(other -> Set.of(other.from(), other.to()).equals(Set.of(message.from(), message.to()))
                        && other.departure() <= message.end()
                        && message.departure() <= other.end()
                        && y(other.departure()) + y(other.end()) < y(message.departure()) + y(message.end()));
    }

    /** What changes where a message arrives, or a node acts by itself. */
    private void notes(TextLayout layout) {
        record Event(String node, double time) {}
        Map<Event, List<Change>> byEvent = changes.stream()
                .collect(Collectors.groupingBy(
                        change -> new Event(change.node(), change.time()), LinkedHashMap::new, Collectors.toList()));
        byEvent.forEach((event, together) -> notes(together, x(event.node()), y(event.time()), layout));
    }

    /** Writes the changes of one event as a block beside its dot, on whichever side has room. */
    private void notes(List<Change> together, double x, double y, TextLayout layout) {
        double width = together.stream().map(this::note).map(TextLayout::width).reduce(0d, Math::max);
        double height = TextLayout.LINE_HEIGHT * together.size();
        var places = new ArrayList<Place>();
        for (double top : List.of(y - height / 2, y + 3, y - height - 3, y + 17, y - height - 17)) {
            places.add(Place.upright(x + PADDING, top, width, height));
            places.add(Place.upright(x - PADDING - width, top, width, height));
        }
        Rectangle2D box = layout.choose(places).box();
        boolean isRight = box.getMinX() > x;
        boolean hasCulprit = together.stream().anyMatch(change -> excerpt.isCulprit(change.event()));
        add("<circle class=\"dot%s\" cx=\"%.1f\" cy=\"%.1f\" r=\"3.5\"/>\n", hasCulprit ? " fault" : "", x, y);
        double baseline = box.getMinY() + BASELINE;
        for (Change change : together) {
            add(
                    "<text class=\"label %s\" x=\"%.1f\" y=\"%.1f\" text-anchor=\"%s\">%s</text>\n",
                    excerpt.isCulprit(change.event()) ? "fault" : "note",
                    isRight ? box.getMinX() : box.getMaxX(),
                    baseline,
                    isRight ? "start" : "end",
                    text(note(change)));
            baseline += TextLayout.LINE_HEIGHT;
        }
    }
}
