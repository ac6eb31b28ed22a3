package score;

import java.util.Optional;

/**
 * One cell of a {@link BarTable}.
 *
 * @param text the figure as it is printed, or a few words
 * @param length that of its bar, in the column's unit: 0 for no bar, and infinite for a value that never arrives
 * @param change how it differs from its baseline, such as "28 % fewer"; empty if it has none, or needs no words
 * @param isMarked whether its row's step is about this cell, or pays with it
 */
public record Bar(String text, double length, Optional<Change.Direction> direction, String change, boolean isMarked) {
    /** A cell without a bar. */
    public static Bar ofWords(String text) {
        return new Bar(text, 0, Optional.empty(), "", false);
    }

    /** A cell that is compared with no other. */
    public static Bar of(Figure figure, Samples samples) {
        String text = samples.shown(figure);
        double length = switch (text) {
            case "", "-" -> 0;
            case Figure.NEVER -> Double.POSITIVE_INFINITY;
            default -> Double.parseDouble(text);
        };
        return new Bar(text, length, Optional.empty(), "", false);
    }

    /**
     * The seeds decide whether there is a change. Its size is that between the printed figures, which for a maximum are
     * those of the worst seeds. Those can move against the average, and then no change is claimed.
     */
    public static Bar of(Figure figure, Samples samples, Samples baseline) {
        Bar after = of(figure, samples);
        Bar before = of(figure, baseline);
        if (Double.isInfinite(after.length) != Double.isInfinite(before.length)) {
            return after.with(after.length > before.length ? Change.Direction.WORSE : Change.Direction.BETTER, "");
        }
        Optional<Change> found = Change.of(figure, baseline, samples);
        if (found.isEmpty()) {
            return after;
        }
        Change change = found.get();
        if (before.length == after.length) {
            return after.with(Change.Direction.SAME, "the same");
        }
        if (change.direction() == Change.Direction.SAME) {
            return after.with(Change.Direction.SAME, change.text());
        }
        boolean agrees = after.length > before.length == change.after() > change.before();
        return change.isClaim() && agrees
                ? after.with(change.direction(), ChangeWords.of(figure, before.length, after.length))
                : after.with(Change.Direction.UNKNOWN, "no clear change");
    }

    public Bar with(Change.Direction newDirection, String newChange) {
        return new Bar(text, length, Optional.of(newDirection), newChange, isMarked);
    }

    public Bar marked() {
        return new Bar(text, length, direction, change, true);
    }

    public boolean is(Change.Direction expected) {
        return direction.equals(Optional.of(expected));
    }

    /** Returns "gain" or "cost" for a marked cell, and otherwise an empty string. */
    public String role() {
        if (!isMarked) {
            return "";
        }
        return is(Change.Direction.BETTER) ? "gain" : "cost";
    }
}
