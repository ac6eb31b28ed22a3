package score;

import bench.run.Limits;
import java.util.List;
import java.util.OptionalDouble;
import java.util.stream.DoubleStream;

/** Designs and their figures, ready to be drawn: a chapter's ladder or comparison, or a learner's versions. */
public record BarTable(List<Column> columns, List<Line> lines) {
    /** The sliders of {@code docs/theme/knob.js} use the same ratio. */
    private static final double MAX_LIMIT_RATIO = 4;

    /** The bar of "never" stands for at least this time, so that a delay of a millisecond looks like nothing beside it. */
    private static final double SHORTEST_NEVER_MILLIS = 1000;

    /** @param limit what the stage's task allows */
    public record Column(String heading, OptionalDouble limit) {
        /** Returns the column of a figure in a run with these limits. */
        public static Column of(Figure figure, Limits limits) {
            Double limit = switch (figure) {
                case SERVERS -> limits.serverMessagesPerOp();
                case P50 -> limits.medianMillis();
                case MAX -> limits.maxMillis();
                default -> null;
            };
            return new Column(figure.label(), limit == null ? OptionalDouble.empty() : OptionalDouble.of(limit));
        }

        public static Column withoutLimit(String heading) {
            return new Column(heading, OptionalDouble.empty());
        }

        /** Returns the legend of the limit's line, or an empty string. */
        public String limitText() {
            return limit.isPresent() ? "limit: " + Math.round(limit.getAsDouble()) : "";
        }
    }

    /** How a line stands out. */
    public enum Mark {
        NONE,
        /** The step to take. */
        KEY,
        /** A tempting step that is a mistake. */
        TRAP
    }

    /**
     * @param label plain text
     * @param note a second, smaller line of the label, such as its file's name
     * @param isFlawed whether its verdict is anything but a clean pass
     * @param bars one for each column, the verdict first
     */
    public record Line(String label, String note, Branch branch, Mark mark, boolean isFlawed, List<Bar> bars) {}

    /** Returns the share of a column's width that a length takes. Each column starts at 0, and is linear. */
    public double share(int column, double length) {
        double width = Math.max(longestFiniteBar(column), drawnLimit(column).orElse(0));
        if (lengths(column).anyMatch(Double::isInfinite)) {
            width = Math.max(2 * width, SHORTEST_NEVER_MILLIS);
        }
        return length == 0 ? 0 : Math.min(1, length / width);
    }

    /** Returns the column's limit, unless that is so far above the bars that it would shrink them to slivers. */
    public OptionalDouble drawnLimit(int column) {
        return columns.get(column).limit.stream()
                .filter(limit -> limit <= MAX_LIMIT_RATIO * longestFiniteBar(column))
                .findFirst();
    }

    private double longestFiniteBar(int column) {
        return lengths(column).filter(Double::isFinite).max().orElse(0);
    }

    private DoubleStream lengths(int column) {
        return lines.stream().mapToDouble(line -> line.bars.get(column).length());
    }

    public boolean hasBars(int column) {
        return lines.stream().anyMatch(line -> line.bars.get(column).length() > 0);
    }
}
