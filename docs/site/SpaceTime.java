package site;

import static site.DiagramRows.SAME_MILLIS;
import static site.RecordedRun.isClient;

import bench.explain.Shortening;
import bench.explain.graph.Endpoints;
import bench.support.WordWrap;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;
import org.jsoup.nodes.Entities;
import site.DiagramRows.Emphasis;
import site.DiagramRows.Row;
import site.RecordedRun.Fault;
import site.RecordedRun.Message;
import tools.jackson.databind.JsonNode;

/**
 * Draws the trace of an explanation as a space-time diagram (Lamport, 1978). Time runs down, and each row gets its own
 * strip, so no two labels collide. An arrow slopes down past whatever its receiver did before the message arrived.
 */
public final class SpaceTime {
    /** Narrow enough to read on a phone. */
    private static final int WIDTH = 460;

    private static final int LEFT = 56;
    private static final int TOP = 30;
    private static final int LANE_MARGIN = 28;
    private static final int PADDING = 8;
    private static final int LINE_HEIGHT = 14;

    /** The average in a wide sans-serif font. The reader's own font is unknown. */
    private static final double CHARACTER_WIDTH = 6.6;

    private static final String CLIENTS = "clients";

    /** A row in its place. Its arrow or dot is at {@code y}, and its label has these lines. */
    private record Strip(Row row, double top, double y, List<LabelLine> label) {}

    private record LabelLine(String text, String note) {
        int length() {
            return (text + " " + note).strip().length();
        }
    }

    private final JsonNode report;
    private final RecordedRun run;
    private final List<String> lanes;
    private final List<Strip> strips = new ArrayList<>();
    private final StringBuilder svg = new StringBuilder();
    private double bottom = TOP + PADDING;

    /** @param report the data of the HTML report of an explained failure */
    public SpaceTime(JsonNode report) {
        this.report = report;
        this.run = RecordedRun.of(report);
        List<Row> rows = DiagramRows.of(report, run);
        this.lanes = rows.stream()
                .flatMap(row -> Stream.concat(Stream.of(row.actor()), row.message().map(Message::to).stream()))
                .filter(name -> !name.isEmpty())
                .sorted(Comparator.comparing(Endpoints::isService).thenComparing(Comparator.naturalOrder()))
                .map(SpaceTime::laneOf)
                .distinct()
                .toList();
        rows.forEach(this::place);
    }

    private static String laneOf(String endpoint) {
        return isClient(endpoint) ? CLIENTS : endpoint;
    }

    private double x(String endpoint) {
        return LEFT + LANE_MARGIN + spacing() * lanes.indexOf(laneOf(endpoint));
    }

    private double spacing() {
        return (WIDTH - LEFT - 2.0 * LANE_MARGIN) / Math.max(1, lanes.size() - 1);
    }

    /** A message's label stands above its arrow, and any other label beside its moment. */
    private void place(Row row) {
        List<LabelLine> label = label(row);
        double height = LINE_HEIGHT * label.size();
        boolean isMessage = row.message().isPresent();
        strips.add(new Strip(row, bottom, bottom + (isMessage ? height + 3 : LINE_HEIGHT / 2.0), label));
        bottom += height + (isMessage ? 11 : 6) + (row.reply().isPresent() ? 7 : 0);
    }

    /** Only an unmarked row is shortened. */
    private List<LabelLine> label(Row row) {
        int columns = (int) (roomFor(row) / CHARACTER_WIDTH);
        int longest = row.emphasis() == Emphasis.UNMARKED ? columns * 7 / 4 : Integer.MAX_VALUE;
        String why = report.at("/explanation/why").stringValue();
        String client = row.message()
                .flatMap(message -> Stream.of(message.from(), message.to())
                        .filter(RecordedRun::isClient)
                        .findFirst())
                .map(name -> (name.equals(row.actor()) ? "" : "to ") + name + ": ")
                .orElse("");
        // The spaces let a record wrap between its fields.
        String text = client + Shortening.of(row.text(), longest, why).replace(",\"", ", \"");
        String note = Shortening.of(row.note(), longest, why);
        var whole = new LabelLine(text, note);
        if (whole.length() < columns && !wouldLeaveItsLane(row, whole)) {
            return List.of(whole);
        }
        var wrap = new WordWrap(columns);
        return Stream.concat(
                        wrap.rows(text, 0).stream().map(line -> new LabelLine(line, "")),
                        wrap.rows(note, 0).stream().map(line -> new LabelLine("", line)))
                .filter(line -> line.length() > 0)
                .toList();
    }

    /** Returns whether a message's label, moved left to fit, would begin nearer to another lane than to its sender's. */
    private boolean wouldLeaveItsLane(Row row, LabelLine line) {
        double lane = x(row.actor());
        boolean runsRight =
                row.message().filter(message -> x(message.to()) > lane).isPresent();
        return runsRight && WIDTH - CHARACTER_WIDTH * line.length() < lane - spacing() / 2;
    }

    private static boolean isStep(Row row) {
        return row.message().isEmpty() && !row.actor().isEmpty();
    }

    private double roomFor(Row row) {
        if (isStep(row)) {
            return Math.max(x(row.actor()) - LEFT, WIDTH - x(row.actor())) - PADDING;
        }
        return WIDTH - LEFT - PADDING;
    }

    public String svg() {
        Optional<String> leftOut = report.at("/explanation/timeline")
                .valueStream()
                .filter(line -> !line.hasNonNull("timeMs"))
                .map(line -> line.get("what").stringValue().replaceFirst("\\. .*", "."))
                .findFirst();
        add(
                "<svg xmlns=\"http://www.w3.org/2000/svg\" class=\"spacetime\" role=\"img\" viewBox=\"0 0 %1$d %2$.0f\""
                        + " width=\"%1$d\" height=\"%2$.0f\">\n<title>%3$s: %4$s</title>\n<desc>%5$s</desc>\n",
                WIDTH,
                bottom + PADDING + (leftOut.isPresent() ? LINE_HEIGHT : 0),
                Entities.escape(report.get("subject").stringValue()),
                Entities.escape(report.at("/explanation/anomaly").stringValue()),
                Entities.escape(report.at("/explanation/why").stringValue()));
        add("<rect class=\"paper\" width=\"100%%\" height=\"100%%\"/>\n");
        run.faults().forEach(this::drawBand);
        lanes.forEach(this::drawLane);
        strips.forEach(this::drawEvent);
        strips.forEach(this::drawLabel);
        leftOut.ifPresent(text -> add(
                "<text class=\"note\" x=\"%d\" y=\"%.1f\">%s</text>\n",
                LEFT, bottom + LINE_HEIGHT, Entities.escape(text)));
        add("</svg>\n");
        return svg.toString();
    }

    private void add(String format, Object... values) {
        svg.append(String.format(Locale.ROOT, format, values));
    }

    private Optional<Strip> faultRowAt(double millis) {
        return strips.stream()
                .filter(strip ->
                        strip.row().actor().isEmpty() && Math.abs(strip.row().millis() - millis) <= SAME_MILLIS)
                .findFirst();
    }

    private void drawBand(Fault fault) {
        double end = faultRowAt(fault.end()).map(Strip::top).orElse(bottom) - 2;
        faultRowAt(fault.begin())
                .map(begin -> begin.top() - 2)
                .ifPresent(top -> add(
                        "<rect class=\"cut\" x=\"%d\" y=\"%.1f\" width=\"%d\" height=\"%.1f\"/>\n",
                        LEFT, top, WIDTH - LEFT, Math.max(0, end - top)));
    }

    private void drawLane(String lane) {
        add("<line class=\"life\" x1=\"%1$.1f\" y1=\"%2$d\" x2=\"%1$.1f\" y2=\"%3$.1f\"/>\n", x(lane), TOP - 4, bottom);
        add(
                "<text class=\"name%s\" x=\"%.1f\" y=\"%d\">%s</text>\n",
                lane.equals(CLIENTS) ? " client" : "", x(lane), TOP - 12, Entities.escape(lane));
    }

    private void drawEvent(Strip strip) {
        Row row = strip.row();
        add("<text class=\"time\" x=\"%d\" y=\"%.1f\">%s</text>\n", LEFT - 5, strip.y() + 4, row.time());
        if (isStep(row)) {
            add(
                    "<circle class=\"%s\" cx=\"%.1f\" cy=\"%.1f\" r=\"3.5\"/>\n",
                    color(row.emphasis()), x(row.actor()), strip.y());
        } else if (row.message().isPresent()) {
            Message message = row.message().get();
            double from = x(message.from());
            double to = x(message.to());
            if (message.isLost()) {
                drawLoss(from, from + 0.8 * (to - from), strip.y());
            } else {
                drawArrow(from, strip.y(), to, arrivalY(strip), row.emphasis());
            }
            row.reply().ifPresent(emphasis -> drawArrow(to, strip.y() + 7, from, strip.y() + 7, emphasis));
        }
    }

    /** Returns the height at which a message arrives: below every row of its receiver that comes before that. */
    private double arrivalY(Strip sent) {
        Message message = sent.row().message().orElseThrow();
        List<Strip> later = strips.subList(strips.indexOf(sent) + 1, strips.size());
        boolean isPassed = later.stream()
                .map(Strip::row)
                .anyMatch(row -> row.millis() < message.end() - SAME_MILLIS && row.concerns(message.to()));
        if (!isPassed || isClient(message.to()) || sent.row().reply().isPresent()) {
            return sent.y();
        }
        return later.stream()
                .filter(strip -> strip.row().millis() >= message.end() - SAME_MILLIS)
                .findFirst()
                .map(next -> next.row().actor().equals(message.to()) ? next.y() - 3 : next.top() - 2)
                .orElse(bottom);
    }

    private void drawArrow(double x1, double y1, double x2, double y2, Emphasis emphasis) {
        String kind = emphasis == Emphasis.CULPRIT ? "cause" : color(emphasis);
        add("<line class=\"arrow %s\" x1=\"%.1f\" y1=\"%.1f\" x2=\"%.1f\" y2=\"%.1f\"/>\n", kind, x1, y1, x2, y2);
        add(
                "<path class=\"%s\" d=\"M0 0 l-9 3.5 v-7 Z\" transform=\"translate(%.1f %.1f) rotate(%.1f)\"/>\n",
                color(emphasis), x2, y2, Math.toDegrees(Math.atan2(y2 - y1, x2 - x1)));
    }

    private void drawLoss(double x1, double x2, double y) {
        add("<line class=\"arrow lost\" x1=\"%1$.1f\" y1=\"%3$.1f\" x2=\"%2$.1f\" y2=\"%3$.1f\"/>\n", x1, x2, y);
        add("<path class=\"arrow cause\" d=\"M%.1f %.1f l8 8 m0 -8 l-8 8\"/>\n", x2 - 4, y - 4);
    }

    private static String color(Emphasis emphasis) {
        return switch (emphasis) {
            case UNMARKED -> "note";
            case MARKED -> "marked";
            case CULPRIT -> "fault";
        };
    }

    /** A label begins beside its actor's lane and runs towards the receiver, or towards the side that has room. */
    private void drawLabel(Strip strip) {
        Row row = strip.row();
        double width = CHARACTER_WIDTH
                * strip.label().stream().mapToInt(LabelLine::length).max().orElse(0);
        double lane = row.actor().isEmpty() ? WIDTH : x(row.actor());
        boolean runsLeft = row.message().map(message -> x(message.to()) < lane).orElse(lane + PADDING + width > WIDTH);
        String textColor = row.actor().isEmpty() ? "fault" : color(row.emphasis());
        String noteColor = row.message().filter(Message::isLost).isPresent()
                ? "fault"
                : color(row.reply().orElse(row.emphasis()));
        double baseline = strip.top() + 11;
        for (LabelLine line : strip.label()) {
            double anchor = runsLeft
                    ? Math.max(lane - PADDING, LEFT + width)
                    : Math.min(lane + PADDING, WIDTH - CHARACTER_WIDTH * line.length());
            add(
                    "<text class=\"label %s\" x=\"%.1f\" y=\"%.1f\" text-anchor=\"%s\">%s",
                    textColor, anchor, baseline, runsLeft ? "end" : "start", Entities.escape(line.text()));
            if (!line.note().isEmpty()) {
                add(" <tspan class=\"result %s\" dx=\"4\">%s</tspan>", noteColor, Entities.escape(line.note()));
            }
            add("</text>\n");
            baseline += LINE_HEIGHT;
        }
    }
}
