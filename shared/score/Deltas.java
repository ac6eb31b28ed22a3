package score;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * How one node differs from another. The lists of phrases are empty unless both pass, because the figures of a node
 * that fails prove nothing.
 *
 * @param percent the change in each measure that both nodes have, unless it started at zero
 * @param same the figures that are about the same
 * @param unknown the figures about which the seeds cannot tell
 * @param unknownFaults the faults that broke only one of the nodes, but too rarely to rule out chance
 */
public record Deltas(
        String of,
        String against,
        Map<String, Double> percent,
        List<String> better,
        List<String> worse,
        List<String> same,
        List<String> unknown,
        List<String> unknownFaults) {
    public static Deltas between(Row before, Row after) {
        Deltas deltas = withoutPhrases(before, after);
        if (before.passes() && after.passes()) {
            Change.between(before.samples(), after.samples()).forEach(deltas::add);
            deltas.addFaultTolerance(before, after);
        }
        return deltas;
    }

    /** Has only the phrases about faults and durability. */
    public static Deltas underFaults(Row before, Row after) {
        Deltas deltas = withoutPhrases(before, after);
        deltas.addFaultTolerance(before, after);
        return deltas;
    }

    private static Deltas withoutPhrases(Row before, Row after) {
        return new Deltas(
                after.name(),
                before.name(),
                percent(before, after),
                new ArrayList<>(),
                new ArrayList<>(),
                new ArrayList<>(),
                new ArrayList<>(),
                new ArrayList<>());
    }

    private static Map<String, Double> percent(Row first, Row second) {
        var percent = new LinkedHashMap<String, Double>();
        Map<String, Double> after = measures(second);
        measures(first).forEach((key, before) -> {
            if (after.containsKey(key) && before != 0) {
                percent.put(key, 100 * (after.get(key) - before) / before);
            }
        });
        return percent;
    }

    /** Scripts rely on these keys. */
    private static Map<String, Double> measures(Row row) {
        Map<Figure, Double> figures = row.cost().figures();
        var measures = new LinkedHashMap<String, Double>();
        measures.put("server messages", figures.get(Figure.SERVERS));
        measures.put("all messages", figures.get(Figure.ALL));
        measures.put("server bytes", figures.get(Figure.BYTES));
        measures.put("median latency", figures.get(Figure.P50));
        measures.put("greatest latency", figures.get(Figure.MAX));
        measures.put("lag", figures.get(Figure.LAG));
        measures.put("operations done", row.cost().okOps());
        measures.put("lines", row.codeLines() == 0 ? null : Double.valueOf(row.codeLines()));
        measures.values().removeIf(Objects::isNull);
        return measures;
    }

    private void add(Change change) {
        String name = change.figure().labelWithoutUnit();
        switch (change.direction()) {
            case BETTER -> better.add(phrase(change));
            case WORSE -> worse.add(phrase(change));
            case SAME -> same.add(name);
            case UNKNOWN ->
                unknown.add(name
                        + change.openRange().map(range -> " (" + range + ")").orElse(""));
        }
    }

    /** Tables show a max of the worst seed, so its mean would be a second value for that figure. */
    private static String phrase(Change change) {
        Figure figure = change.figure();
        String values = figure.isMaximum()
                ? "of the average seed"
                : "from " + figure.format(change.before()) + " to " + figure.format(change.after());
        return figure.label() + " " + values + ": " + change.text();
    }

    private void addFaultTolerance(Row before, Row after) {
        before.failsUnlike(after).forEach(fault -> addFault(fault, before.tally(fault), after.tally(fault)));
        after.failsUnlike(before).forEach(fault -> addFault(fault, before.tally(fault), after.tally(fault)));
        if (before.durability() != null && after.durability() != null && before.durability() != after.durability()) {
            List<String> phrases = after.durability().compareTo(before.durability()) > 0 ? better : worse;
            phrases.add(
                    switch (after.durability()) {
                        case NONE -> "a crash can now lose an acknowledged write";
                        case ONE_CRASH -> "an acknowledged write now survives a crash of one node, but not of all";
                        case ALL_CRASH -> "an acknowledged write now survives a crash of all nodes";
                    });
        }
    }

    private void addFault(String fault, Tally before, Tally after) {
        String seen = " (%d of %d seeds fail, and %d of %d did before)"
                .formatted(after.failed(), after.seeds(), before.failed(), before.seeds());
        if (Evidence.failsMoreOften(before, after)) {
            better.add("now survives " + fault + seen);
        } else if (Evidence.failsMoreOften(after, before)) {
            worse.add("now fails under " + fault + seen);
        } else {
            boolean wasRepeated = before.failed() + after.failed() > 0;
            unknownFaults.add("failures under " + fault + (wasRepeated ? seen : " (seen in only one version)"));
        }
    }
}
