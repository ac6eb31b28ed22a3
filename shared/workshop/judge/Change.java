package workshop.judge;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** How one figure moved between two versions of a node that ran on the same seeds. */
public record Change(Figure figure, double before, double after, Direction direction) {
    /** Beyond this ratio, "262 times" reads better than a percentage. */
    private static final int MAX_RATIO_IN_PERCENT = 10;

    /** A smaller change would be shown as 0 %. */
    private static final double MIN_PERCENT = 0.5;

    /** The effect on the node's users. */
    public enum Direction {
        BETTER,
        WORSE,
        /** The seeds disagree about the direction, or the difference is too small to show. */
        SAME
    }

    /** Returns the change in each figure that both versions have. */
    public static List<Change> between(Map<Figure, Reading> before, Map<Figure, Reading> after) {
        return Stream.of(Figure.values())
                .filter(figure -> before.containsKey(figure) && after.containsKey(figure))
                .map(figure -> of(figure, before.get(figure), after.get(figure)))
                .toList();
    }

    public static Change of(Figure figure, Reading before, Reading after) {
        return new Change(figure, before.value(), after.value(), direction(figure, before, after));
    }

    private static Direction direction(Figure figure, Reading before, Reading after) {
        double difference = after.value() - before.value();
        boolean looksEqual = figure.format(before.value()).equals(figure.format(after.value()))
                || 100 * Math.abs(difference) < MIN_PERCENT * before.value();
        int seeds = Math.min(before.bySeed().size(), after.bySeed().size());
        boolean someSeedDisagrees = IntStream.range(0, seeds)
                .mapToDouble(i -> after.bySeed().get(i) - before.bySeed().get(i))
                .anyMatch(inSeed -> inSeed * difference < 0);
        if (looksEqual || someSeedDisagrees) {
            return Direction.SAME;
        }
        boolean moreIsBetter = figure == Figure.SUCCEEDED;
        boolean hasGrown = difference > 0;
        return hasGrown == moreIsBetter ? Direction.BETTER : Direction.WORSE;
    }

    /** Returns "about the same", "-28 %", "262 times" or "up from 0". */
    public String text() {
        if (direction == Direction.SAME) {
            return "about the same";
        }
        if (before == 0) {
            return "up from 0";
        }
        if (after > MAX_RATIO_IN_PERCENT * before) {
            return String.format(Locale.ROOT, "%.0f times", after / before);
        }
        return String.format(Locale.ROOT, "%+.0f %%", 100 * (after - before) / before);
    }
}
