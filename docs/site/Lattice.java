package site;

import java.awt.geom.Rectangle2D;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Pattern;
import org.jsoup.nodes.Entities;

/**
 * The consistency models as a picture: stronger ones are higher, and each step says what only the weaker model allows. It is
 * drawn from the page's table, so it has what the page's test lets the checker judge.
 */
public final class Lattice {
    public static final String PAGE = "consistency-models";

    /** From the page. */
    public static final String PICTURE = "images/consistency-models.svg";

    private static final Pattern STEP =
            Pattern.compile("^\\|([\\w-]+) \\|([\\w-]+) \\|<<([\\w-]+),.*$", Pattern.MULTILINE);

    /** By how many clients' orders a model keeps: that of none, that of each, the clock's. */
    private static final List<String> FAMILIES = List.of("", "strong-session-", "strong-");

    /** Where the first family has several models of one strength, these stand to the left and right of the rest. */
    private static final Map<String, Integer> ASIDE = Map.of(
            "read-atomic", -1,
            "causal-cerone", -1,
            "cursor-stability", 1,
            "repeatable-read", 1,
            "serializable", 1);

    private static final int COLUMN = 172;
    private static final int ROW = 88;
    private static final int TOP = 70;
    private static final int LEFT = 86;
    private static final int HALF_WIDTH = 82;
    private static final double LETTER = 6;
    private static final double LINE = 14;

    /** @param allowed the place of the history that only the weaker one allows */
    private record Step(String weaker, String stronger, String allowed) {}

    private record Place(double x, double y) {}

    /** @param halfWidth of its words */
    private record Label(Place place, double halfWidth) {}

    private final List<Step> steps;
    private final Map<String, Place> places = new LinkedHashMap<>();
    private final List<Label> labels = new ArrayList<>();
    private final StringBuilder svg = new StringBuilder();

    /** @param page in AsciiDoc */
    public Lattice(String page) {
        steps = STEP.matcher(page)
                .results()
                .map(row -> new Step(row.group(1), row.group(2), row.group(3)))
                .toList();
        int highest = steps.stream().mapToInt(step -> rank(step.stronger)).max().orElse(0);
        for (var step : steps)
            for (var model : List.of(step.weaker, step.stronger))
                places.put(model, new Place(x(model), TOP + ROW * (double) (highest - rank(model))));
    }

    /** The longest way up to it. */
    private int rank(String model) {
        return steps.stream()
                .filter(step -> step.stronger.equals(model))
                .mapToInt(step -> 1 + rank(step.weaker))
                .max()
                .orElse(0);
    }

    private static double x(String model) {
        int family = family(model);
        int column = family == 0 ? 1 + ASIDE.getOrDefault(model, 0) : family + 2;
        return LEFT + (double) COLUMN * column;
    }

    private static int family(String model) {
        if (model.equals("strict-serializable")) return 2; // strong serializable by its usual name
        return model.startsWith(FAMILIES.get(1)) ? 1 : model.startsWith(FAMILIES.get(2)) ? 2 : 0;
    }

    public String svg() {
        double width = 2 * LEFT + 4.0 * COLUMN;
        double height = places.values().stream().mapToDouble(Place::y).max().orElse(0) + 40;
        add(
                "<svg xmlns=\"http://www.w3.org/2000/svg\" class=\"lattice\" role=\"group\""
                        + " aria-label=\"The lattice of consistency models\" viewBox=\"0 0 %1$.0f %2$.0f\""
                        + " width=\"%1$.0f\" height=\"%2$.0f\">\n<title>The lattice of consistency models</title>\n"
                        + "<rect class=\"paper\" width=\"100%%\" height=\"100%%\"/>\n",
                width, height);
        family("transactions only", LEFT + COLUMN);
        family("with session order", LEFT + 3 * COLUMN);
        family("with real-time order", LEFT + 4 * COLUMN);
        for (var step : steps) {
            var from = places.get(step.weaker);
            var to = places.get(step.stronger);
            add("<line class=\"step\" x1=\"%.0f\" y1=\"%.0f\" x2=\"%.0f\" y2=\"%.0f\"/>\n", from.x, from.y, to.x, to.y);
        }
        for (var step : steps) label(step);
        places.forEach(this::model);
        return svg.append("</svg>\n").toString();
    }

    private void add(String format, Object... values) {
        svg.append(String.format(Locale.ROOT, format, values));
    }

    private void family(String name, int x) {
        add("<text class=\"family\" x=\"%d\" y=\"24\">%s</text>\n", x, Entities.escape(name));
    }

    private void model(String model, Place place) {
        var name = model.substring(FAMILIES.get(family(model)).length() * (model.startsWith("strong") ? 1 : 0));
        add(
                "<rect class=\"model\" x=\"%.0f\" y=\"%.0f\" width=\"%d\" height=\"26\" rx=\"5\"/>\n"
                        + "<text class=\"name\" x=\"%.0f\" y=\"%.0f\">%s</text>\n",
                place.x - HALF_WIDTH, place.y - 13, 2 * HALF_WIDTH, place.x, place.y + 4, name.replace('-', ' '));
    }

    /** On the step, where it covers no other one and no model. */
    private void label(Step step) {
        var from = places.get(step.weaker);
        var to = places.get(step.stronger);
        double halfWidth = LETTER * step.allowed.length() / 2;
        var best = from;
        double most = Double.NEGATIVE_INFINITY;
        for (double part = 0.2; part < 0.81; part += 0.05) {
            var place = new Place(from.x + part * (to.x - from.x), from.y + part * (to.y - from.y));
            double room = room(place, halfWidth) - Math.abs(part - 0.5) - (isCrossed(place, halfWidth, step) ? 1 : 0);
            if (room > most) {
                most = room;
                best = place;
            }
        }
        labels.add(new Label(best, halfWidth));
        add(
                "<a href=\"#%1$s\"><text class=\"allowed\" x=\"%2$.0f\" y=\"%3$.0f\">%4$s</text></a>\n",
                step.allowed, best.x, best.y + 4, step.allowed.replace('-', ' '));
    }

    /** Whether another step goes through it, so that one cannot tell whose it is. */
    private boolean isCrossed(Place place, double halfWidth, Step own) {
        var label = new Rectangle2D.Double(place.x - halfWidth, place.y - LINE / 2, 2 * halfWidth, LINE);
        return steps.stream().filter(step -> step != own).anyMatch(step -> {
            var from = places.get(step.weaker);
            var to = places.get(step.stronger);
            return label.intersectsLine(from.x, from.y, to.x, to.y);
        });
    }

    /** How far it is to what is above or below, in lines; more than enough is no better. */
    private double room(Place place, double halfWidth) {
        double room = 1.3;
        for (var other : labels)
            if (Math.abs(other.place.x - place.x) < other.halfWidth + halfWidth)
                room = Math.min(room, Math.abs(other.place.y - place.y) / LINE);
        for (var model : places.values())
            if (Math.abs(model.x - place.x) < HALF_WIDTH + halfWidth)
                room = Math.min(room, Math.abs(model.y - place.y) / LINE - 0.6);
        return room;
    }
}
