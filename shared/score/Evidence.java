package score;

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

    /** The standard error, as a share of the mean, below which it is safe to divide by that mean. */
    private static final double PRECISE_BASELINE = 0.05;

    private Evidence() {}

    /**
     * Returns half the width of Student's confidence interval for the change between paired values. It is infinite if
     * there are too few.
     *
     * <p>A seed with more writes costs both nodes more, in proportion. The ratio estimator of survey sampling removes
     * that noise, but it needs a precise baseline. Without one, this is the interval of the paired t-test.
     */
    static double marginOfError(List<Double> before, List<Double> after) {
        int count = before.size();
        if (count < LOOKS.getFirst()) {
            return Double.POSITIVE_INFINITY;
        }
        double ratio = standardError(before) < PRECISE_BASELINE * mean(before) ? mean(after) / mean(before) : 1;
        List<Double> residuals = IntStream.range(0, count)
                .mapToObj(i -> after.get(i) - ratio * before.get(i))
                .toList();
        return standardError(residuals) * TDistribution.of(count - 1).inverseSurvivalProbability(RISK_PER_LOOK / 2);
    }

    static double mean(List<Double> values) {
        return values.stream().mapToDouble(Double::doubleValue).average().orElseThrow();
    }

    private static double standardError(List<Double> values) {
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
