package score;

import java.util.List;

/** The Pareto front: the correct designs that no other correct design beats. */
public final class Front {
    private Front() {}

    /** Returns the same rows, with those on the front marked. */
    public static List<Row> mark(List<Row> rows) {
        return rows.stream()
                .map(row -> row.isRight() && rows.stream().noneMatch(other -> beats(other, row)) ? row.onFront() : row)
                .toList();
    }

    /** Whether the seeds show that a design is better in one of these figures, and it seems no worse in the others. */
    public static boolean beats(Samples one, Samples other, List<Figure> figures) {
        return seemsNoWorse(one, other, figures)
                && figures.stream().anyMatch(figure -> Change.improves(figure, other, one));
    }

    /** A fault that was seen to break only one design can keep the other on the front, but takes none off it. */
    private static boolean beats(Row one, Row other) {
        int durability = Integer.compare(durability(one), durability(other));
        if (!one.isRight() || durability < 0 || !other.failedUnder().containsAll(one.failedUnder())) {
            return false;
        }
        return durability > 0
                ? seemsNoWorse(one.samples(), other.samples(), Figure.COMPARED)
                : beats(one.samples(), other.samples(), Figure.COMPARED);
    }

    private static boolean seemsNoWorse(Samples one, Samples other, List<Figure> figures) {
        return figures.stream()
                .flatMap(figure -> Change.of(figure, other, one).stream())
                .allMatch(change -> change.looksBetter() || change.direction() == Change.Direction.SAME);
    }

    private static int durability(Row row) {
        return row.durability() == null ? 0 : row.durability().ordinal();
    }
}
