package score;

import java.math.BigDecimal;
import java.math.MathContext;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/**
 * How the mean of one figure differs between two nodes that ran on the same seeds.
 *
 * @param interval the confidence interval for {@code after}, with {@code before} taken as exact
 * @param hasWideGap whether all seeds of one node are far below all seeds of the other
 */
public record Change(Figure figure, double before, double after, Interval interval, boolean hasWideGap, int seeds) {
    /** A smaller share of the figure is not worth a claim, even if it is certain. */
    private static final double MIN_CHANGE = 0.02;

    /** Two nodes are about the same if the interval rules out a larger share. */
    private static final double TOLERANCE = 0.05;

    /** From this ratio on, a percentage has too many digits to read. */
    private static final int MAX_RATIO_IN_PERCENT = 100;

    /** An interval that reaches beyond this multiple of the figure says nothing. */
    private static final int MAX_USEFUL_RATIO = 3;

    /** What the seeds have shown. */
    public enum Direction {
        BETTER,
        WORSE,
        SAME,
        UNKNOWN
    }

    /** Returns the change in each of the {@link Figure#COMPARED} figures that both nodes have. */
    public static List<Change> between(Samples before, Samples after) {
        return Figure.COMPARED.stream()
                .flatMap(figure -> of(figure, before, after).stream())
                .toList();
    }

    /** Uses the seeds that both nodes ran. The result is empty if either lacks the figure. */
    public static Optional<Change> of(Figure figure, Samples before, Samples after) {
        if (!before.isComplete(figure) || !after.isComplete(figure)) {
            return Optional.empty();
        }
        int seeds = Math.min(before.seeds(), after.seeds());
        List<Double> first = before.values(figure).subList(0, seeds);
        List<Double> second = after.values(figure).subList(0, seeds);
        double from = Evidence.mean(first);
        double to = Evidence.mean(second);
        boolean changesByFactors = figure != Figure.OK && Math.max(from, to) >= figure.resolution();
        Interval interval = changesByFactors ? Evidence.ofRatio(first, second) : Evidence.ofDifference(first, second);
        if (figure == Figure.OK && Double.isFinite(interval.high())) {
            interval = new Interval(interval.low(), Math.min(100, interval.high()));
        }
        boolean hasWideGap = Evidence.isFarBelow(first, second) || Evidence.isFarBelow(second, first);
        return Optional.of(new Change(figure, from, to, interval, hasWideGap, seeds));
    }

    /** Whether the seeds show that {@code after} is better in this figure. */
    public static boolean improves(Figure figure, Samples before, Samples after) {
        return of(figure, before, after)
                .filter(change -> change.direction() == Direction.BETTER)
                .isPresent();
    }

    public Direction direction() {
        double size = Math.abs(after - before);
        if ((hasWideGap || !interval.contains(before)) && size >= threshold(MIN_CHANGE)) {
            return looksBetter() ? Direction.BETTER : Direction.WORSE;
        }
        double largestPossible = Math.max(interval.high() - before, before - interval.low());
        return largestPossible <= threshold(TOLERANCE) ? Direction.SAME : Direction.UNKNOWN;
    }

    /** A drop from 100 % to 99 % matters, so availability is measured against the operations that failed. */
    private double threshold(double share) {
        return Math.max(figure.resolution(), share * (figure == Figure.OK ? 100 - before : before));
    }

    /** Whether the mean has improved, which may be noise. */
    private boolean looksBetter() {
        return figure.isMoreBetter() ? after > before : after < before;
    }

    public boolean isClaim() {
        return direction() == Direction.BETTER || direction() == Direction.WORSE;
    }

    /** Returns "about the same", "cannot tell", or the {@link #amount}. */
    public String text() {
        return switch (direction()) {
            case SAME -> "about the same";
            case UNKNOWN -> "cannot tell";
            case BETTER, WORSE -> amount();
        };
    }

    /** Like {@link #text}, but says what the seeds measured even if they cannot rule out chance. */
    public String estimate() {
        return direction() == Direction.UNKNOWN && before != after ? size(before, after) + ", not certain" : text();
    }

    /** Returns a change without its interval, such as "-28 %". */
    private static String size(double before, double after) {
        if (hasPercentage(before, after)) {
            return percent(before, after) + " %";
        }
        String start =
                new BigDecimal(before, new MathContext(2)).stripTrailingZeros().toPlainString();
        return after == 0 ? "down to 0" : "up from " + start;
    }

    private static boolean hasPercentage(double before, double after) {
        return after > 0 && after < MAX_RATIO_IN_PERCENT * before;
    }

    /** Returns a claimed change with its interval, such as "-28 % (-31 to -25)". */
    private String amount() {
        String size = size(before, after);
        if (!hasPercentage(before, after)) {
            return size;
        }
        return interval.contains(before) ? "about " + size : size + " (" + percentRange() + ")";
    }

    /** Returns what the seeds leave open, such as "-12 to +30 %", unless that is nearly anything. */
    Optional<String> openRange() {
        return interval.high() < MAX_USEFUL_RATIO * before ? Optional.of(percentRange() + " %") : Optional.empty();
    }

    private String percentRange() {
        return percent(before, interval.low()) + " to " + percent(before, interval.high());
    }

    /** Returns the change in percent, with its sign. */
    static String percent(double before, double value) {
        double percent = 100 * (value - before) / before;
        boolean needsDecimal = Math.abs(percent) < 2 || Math.abs(percent + 100) < 2;
        return String.format(Locale.ROOT, needsDecimal ? "%+.1f" : "%+.0f", percent);
    }
}
