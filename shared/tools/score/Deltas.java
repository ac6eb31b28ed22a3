package tools.score;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import tools.measure.kit.Grid;

/**
 * What one answer costs more or less than another.
 *
 * @param percent by what is measured; what one of the two has not, or the other has none of, is left out
 */
public record Deltas(String of, String against, Map<String, Double> percent) {
    private record Measure(String name, Function<Row, Double> value) {}

    private static final List<Measure> MEASURES = List.of(
            new Measure("server messages", row -> row.cost().serverMsgsPerOp().mean()),
            new Measure("all messages", row -> row.cost().allMsgsPerOp().mean()),
            new Measure("median latency", row -> row.cost().medianMs()),
            new Measure("greatest latency", row -> row.cost().maxMs()),
            new Measure("lag", row -> row.cost().worstLagMs()),
            new Measure("operations done", row -> row.cost().okOps()),
            new Measure("lines", row -> (double) row.codeLines()));

    public static Deltas between(Row first, Row second) {
        var percent = new LinkedHashMap<String, Double>();
        for (var measure : MEASURES) {
            var before = measure.value.apply(first);
            var after = measure.value.apply(second);
            if (before != null && after != null && before != 0)
                percent.put(measure.name, 100 * (after - before) / before);
        }
        return new Deltas(second.name(), first.name(), percent);
    }

    /** In whole percent, rounded first: there is no "-0 %". */
    public Grid grid() {
        var cells = percent.values().stream().map(each -> Grid.number("%+.0f %%", (double) Math.round(each)));
        return new Grid(of + " against " + against, List.copyOf(percent.keySet()), List.of(cells.toList()));
    }
}
