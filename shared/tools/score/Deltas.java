package tools.score;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Function;
import workshop.judge.Change;

/**
 * How one node differs from another. The lists of phrases are empty unless both pass, because the figures of a node
 * that fails prove nothing.
 *
 * @param percent the change in each measure that both nodes have, unless it started at zero
 * @param same the figures that are about the same
 */
public record Deltas(
        String of,
        String against,
        Map<String, Double> percent,
        List<String> better,
        List<String> worse,
        List<String> same) {
    private record Measure(String name, Function<Row, Double> value) {}

    private static final List<Measure> MEASURES = List.of(
            new Measure("server messages", row -> row.cost().serverMsgsPerOp().mean()),
            new Measure("all messages", row -> row.cost().allMsgsPerOp().mean()),
            new Measure("median latency", row -> row.cost().medianMs()),
            new Measure("greatest latency", row -> row.cost().maxMs()),
            new Measure("lag", row -> row.cost().worstLagMs()),
            new Measure("operations done", row -> row.cost().okOps()),
            new Measure("lines", row -> row.codeLines() == 0 ? null : Double.valueOf(row.codeLines())));

    public static Deltas between(Row before, Row after) {
        var deltas = new Deltas(
                after.name(),
                before.name(),
                percent(before, after),
                new ArrayList<>(),
                new ArrayList<>(),
                new ArrayList<>());
        if (before.passes() && after.passes()) {
            Change.between(before.readings(), after.readings()).forEach(deltas::add);
            deltas.addFaultTolerance(before, after);
        }
        return deltas;
    }

    private static Map<String, Double> percent(Row first, Row second) {
        var percent = new LinkedHashMap<String, Double>();
        for (Measure measure : MEASURES) {
            Double before = measure.value.apply(first);
            Double after = measure.value.apply(second);
            if (before != null && after != null && before != 0) {
                percent.put(measure.name, 100 * (after - before) / before);
            }
        }
        return percent;
    }

    private void add(Change change) {
        String label = change.figure().label().toLowerCase(Locale.ROOT);
        String phrase = "%s from %s to %s%s"
                .formatted(
                        label,
                        change.figure().format(change.before()),
                        change.figure().format(change.after()),
                        change.before() == 0 ? "" : " (" + change.text() + ")");
        switch (change.direction()) {
            case BETTER -> better.add(phrase);
            case WORSE -> worse.add(phrase);
            case SAME -> same.add(label.replaceFirst(" \\(.*\\)$", ""));
        }
    }

    private void addFaultTolerance(Row before, Row after) {
        addFaults(better, "now survives ", after.survived(), before.failedUnder());
        addFaults(worse, "now fails under ", after.failedUnder(), before.survived());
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

    private static void addFaults(List<String> phrases, String prefix, List<String> now, List<String> oppositeBefore) {
        List<String> changed = now.stream().filter(oppositeBefore::contains).toList();
        if (!changed.isEmpty()) {
            phrases.add(prefix + String.join(", ", changed));
        }
    }
}
