package workshop.judge;

import bench.report.Cost;
import bench.run.Outcome;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * One {@link Figure} of one version of a node.
 *
 * @param value the figure over all seeds, as tables show it
 * @param bySeed the figure in each seed alone, in the order of the seeds
 */
public record Reading(double value, List<Double> bySeed) {
    public Reading {
        bySeed = List.copyOf(bySeed);
    }

    /** Returns the figures that the workload has. Each outcome is one seed of the same run. */
    public static Map<Figure, Reading> of(List<Outcome> outcomes) {
        List<Map<Figure, Double>> seeds = outcomes.stream()
                .map(outcome -> Figure.of(Cost.of(List.of(outcome))))
                .toList();
        var readings = new EnumMap<Figure, Reading>(Figure.class);
        Figure.of(Cost.of(outcomes)).forEach((figure, value) -> {
            List<Double> bySeed = seeds.stream()
                    .map(seed -> seed.get(figure))
                    .filter(Objects::nonNull)
                    .toList();
            readings.put(figure, new Reading(value, bySeed));
        });
        return readings;
    }
}
