package score;

import bench.support.UserError;
import java.math.BigDecimal;
import java.util.List;
import java.util.Map;

/**
 * A value that a figure should beat: fewer for a cost, and more for successes. Unlike a {@link Limit}, it never decides
 * a verdict, and it applies to the figure over all seeds, as tables show it.
 */
public record Goal(Figure figure, double value) {
    /** @throws UserError if no node can beat the limit */
    public static Goal toBeat(Limit limit) {
        var goal = new Goal(limit.figure(), limit.value());
        boolean isImpossible =
                goal.figure.isMoreBetter() ? goal.figure == Figure.OK && goal.value == 100 : goal.value == 0;
        if (isImpossible) {
            throw new UserError(
                    "no node can get " + goal.figure.key() + " " + goal.bound() + ". Choose a value to beat.");
        }
        return goal;
    }

    /** Describes each goal that the figures miss. A figure that was not measured misses none. */
    public static List<String> missed(List<Goal> goals, Map<Figure, Double> figures) {
        return goals.stream()
                .filter(goal -> figures.containsKey(goal.figure) && !goal.isMetBy(figures.get(goal.figure)))
                .map(goal -> "%s was %s; the goal is %s"
                        .formatted(goal.figure.label(), goal.figure.cell(figures), goal.bound()))
                .toList();
    }

    private boolean isMetBy(double measured) {
        return figure.isMoreBetter() ? measured > value : measured < value;
    }

    /** Returns words such as "below 5". */
    public String bound() {
        return (figure.isMoreBetter() ? "above " : "below ") + Limit.plain(BigDecimal.valueOf(value));
    }
}
