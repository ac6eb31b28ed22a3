package score;

import java.util.Collections;
import java.util.List;
import java.util.stream.IntStream;
import org.apache.commons.statistics.distribution.HypergeometricDistribution;
import org.apache.commons.statistics.distribution.TDistribution;

/**
 * The standard that every claim of a difference must meet.
 *
 * <p>A comparison looks at several figures, and looks again after more seeds. Each look could mistake noise for a
 * change, so they share a risk of 5 % equally. This is Bonferroni's correction.
 */
final class Evidence {
    /** The numbers of seeds after which a comparison looks at its figures. */
    static final List<Integer> LOOKS = List.of(3, 10, 20, 40);

    /** No workload has both latency and lag. */
    private static final int MAX_FIGURES = Figure.COMPARED.size() - 1;

    private static final double RISK_PER_LOOK = 0.05 / (LOOKS.size() * MAX_FIGURES);

    /** Chance hardly ever puts a gap of this factor between all seeds of one node and all seeds of its equal. */
    private static final double WIDE_GAP = 10;

    private Evidence() {}

    /**
     * Returns the confidence interval for the mean of {@code after}, relative to that of {@code before}.
     *
     * <p>Costs change by factors, so this is Student's interval for the logarithm of the ratio of the means. Its
     * standard error is the jackknife's, which leaves out each seed in turn, so one extreme seed proves nothing.
     * Where zeros leave no ratio, it is the interval {@link #ofDifference}.
     */
    static Interval ofRatio(List<Double> before, List<Double> after) {
        List<Double> logRatios = IntStream.range(0, before.size())
                .filter(seed -> before.get(seed) > 0 || after.get(seed) > 0)
                .mapToObj(seed -> Math.log(sumWithout(seed, after) / sumWithout(seed, before)))
                .toList();
        if (logRatios.size() < LOOKS.getFirst() || !logRatios.stream().allMatch(Double::isFinite)) {
            return ofDifference(before, after);
        }
        double factor = Math.exp((logRatios.size() - 1) * marginOfError(logRatios));
        return new Interval(mean(after) / factor, mean(after) * factor);
    }

    /** As {@link #ofRatio}, by the paired t-test. It has no upper end if there are too few seeds. */
    static Interval ofDifference(List<Double> before, List<Double> after) {
        List<Double> differences = IntStream.range(0, before.size())
                .mapToObj(seed -> after.get(seed) - before.get(seed))
                .toList();
        return Interval.around(mean(after), marginOfError(differences));
    }

    /** Whether a wide gap shows which is lower, even if the seeds vary too much to show by how much. */
    static boolean isFarBelow(List<Double> lower, List<Double> higher) {
        return lower.size() >= LOOKS.getFirst()
                && Collections.min(lower) > 0
                && WIDE_GAP * Collections.max(lower) <= Collections.min(higher);
    }

    private static double sumWithout(int omitted, List<Double> values) {
        return IntStream.range(0, values.size())
                .filter(seed -> seed != omitted)
                .mapToDouble(values::get)
                .sum();
    }

    private static double marginOfError(List<Double> values) {
        if (values.size() < LOOKS.getFirst()) {
            return Double.POSITIVE_INFINITY;
        }
        return standardError(values)
                * TDistribution.of(values.size() - 1).inverseSurvivalProbability(RISK_PER_LOOK / 2);
    }

    static double mean(List<Double> values) {
        return values.stream().mapToDouble(Double::doubleValue).average().orElseThrow();
    }

    static double standardError(List<Double> values) {
        double mean = mean(values);
        double squares = values.stream()
                .mapToDouble(value -> (value - mean) * (value - mean))
                .sum();
        return Math.sqrt(squares / (values.size() - 1) / values.size());
    }

    /** Whether the first node fails more often than the second, by Fisher's exact test. */
    static boolean failsMoreOften(Tally one, Tally other) {
        if (one.failed() == 0) {
            return false;
        }
        var byChance =
                HypergeometricDistribution.of(one.seeds() + other.seeds(), one.failed() + other.failed(), one.seeds());
        return byChance.survivalProbability(one.failed() - 1) < RISK_PER_LOOK / 2;
    }
}
