package score;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.IntStream;
import sim.fault.Fault;

/** The Pareto front: the correct designs that no other correct design beats. */
public final class Front {
    private Front() {}

    /**
     * Returns the designs for which no other is as low in every cost, and lower in one.
     *
     * @param costs returns the same kinds of cost for each design
     */
    public static <T> List<T> of(List<T> designs, Function<T, List<Double>> costs) {
        List<List<Double>> all = designs.stream().map(costs).toList();
        return designs.stream()
                .filter(design -> all.stream().noneMatch(other -> beats(other, costs.apply(design))))
                .toList();
    }

    private static boolean beats(List<Double> one, List<Double> other) {
        return !one.equals(other) && IntStream.range(0, one.size()).allMatch(i -> one.get(i) <= other.get(i));
    }

    /** Returns the same rows, with those on the front marked. */
    public static List<Row> mark(List<Row> rows) {
        List<Row> front = of(rows.stream().filter(Row::isRight).toList(), Front::costs);
        return rows.stream()
                .map(row -> front.contains(row) ? row.onFront() : row)
                .toList();
    }

    /** The figures count as they are printed, so that a reader can check the mark. */
    private static List<Double> costs(Row row) {
        var costs = new ArrayList<Double>();
        Map<Figure, Double> figures = row.cost().figures();
        for (Figure figure : Figure.COMPARED) {
            String cell = row.samples().withoutNoise(figure, figure.cell(figures));
            double value = cell.isEmpty() || !figure.isKnownIn(figures) ? 0 : Double.parseDouble(cell);
            costs.add(figure.isMoreBetter() ? -value : value);
        }
        costs.add((double) -row.durabilityRank());
        Fault.words()
                .forEach(fault ->
                        costs.add(row.ranUnderFaults() && !row.failedUnder().contains(fault) ? 0.0 : 1.0));
        return costs;
    }
}
