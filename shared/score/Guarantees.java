package score;

import bench.run.Durability;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** What a cheap design gives up, so that a learner's stronger design gets a fair yardstick. */
public final class Guarantees {
    private Guarantees() {}

    /**
     * Returns the most durable of the correct designs, if it is more durable than the solution. Of several, it takes
     * the one that the fewest faults break, and then the cheapest.
     *
     * @param rows those of a stage, the solution first
     */
    public static Optional<Row> strongerThanSolution(List<Row> rows) {
        return rows.stream()
                .filter(row ->
                        row.isRight() && row.durabilityRank() > rows.getFirst().durabilityRank())
                .min(Comparator.comparingInt((Row row) -> -row.durabilityRank())
                        .thenComparingInt(row -> row.failedUnder().size())
                        .thenComparingDouble(row -> row.cost().serverMsgsPerOp().mean()));
    }

    /** Returns a sentence that says what the cheaper design risks, or an empty string if it gives up nothing. */
    public static String givenUp(String subject, Row cheaper, Row stronger) {
        var lost = new ArrayList<String>();
        if (cheaper.durability() != null && cheaper.durabilityRank() < stronger.durabilityRank()) {
            String crash = cheaper.durability() == Durability.NONE ? "a node crashes" : "all nodes crash";
            lost.add("lose acknowledged data when " + crash);
        }
        if (lags(cheaper) && !lags(stronger)) {
            lost.add("reply to a read with old data");
        }
        return lost.isEmpty() ? "" : subject + " can " + String.join(", and can ", lost) + ".";
    }

    /** Whether a design is known to be as durable as the solution, reads as fresh, and survives every fault that it does. */
    public static boolean keepsAllOf(Row solution, Row design) {
        return design.durabilityRank() >= solution.durabilityRank()
                && (lags(solution) || !lags(design))
                && solution.failedUnder().containsAll(design.failedUnder());
    }

    /** Whether these figures can stand for the solution's durability and freshness. They never show durability. */
    public static boolean areShownBy(Samples samples, Row solution) {
        return solution.durabilityRank() == 0 && (lags(solution) || !lags(samples.figures()));
    }

    private static boolean lags(Row row) {
        return lags(row.cost().figures());
    }

    private static boolean lags(Map<Figure, Double> figures) {
        return figures.getOrDefault(Figure.LAG, 0.0) > 0;
    }
}
