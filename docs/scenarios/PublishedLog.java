package scenarios;

import bench.source.SourceProblem;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.ToDoubleFunction;
import score.Figure;
import score.Published;
import score.Samples;

/** Sets what the published cache of stage 5c saves beside what ours does. */
final class PublishedLog {
    private static final VariedRun OFFICIAL_RUN = new VariedRun("5c", "--time-limit 20", 10);

    /** From the write-up that {@link Published} cites. */
    private static final double AVAILABILITY_BEFORE = 0.999_493_9;

    private static final double AVAILABILITY_AFTER = 0.999_516_2;

    private record Column(double allMessages, double serverMessages, double availability) {}

    private record Change(Column before, Column after) {}

    private PublishedLog() {}

    static List<List<String>> besideOurs() throws SourceProblem {
        var theirs = new Change(published("5b", AVAILABILITY_BEFORE), published("5c", AVAILABILITY_AFTER));
        var ours = new Change(measured("variants/5c-read-counter"), measured("5c"));
        return List.of(
                List.of("figure", "published, before", "published, after", "our baseline", "our solution"),
                row("messages per operation", Column::allMessages, "%.2f", "%.0f", theirs, ours),
                row("server messages per operation", Column::serverMessages, "%.2f", "%.0f", theirs, ours),
                row("availability", Column::availability, "%.7f", "%.3f", theirs, ours));
    }

    private static Column published(String stage, double availability) {
        Published figures = Published.of(stage).getFirst();
        return new Column(figures.allMsgsPerOp(), figures.serverMsgsPerOp(), availability);
    }

    private static Column measured(String design) throws SourceProblem {
        Map<Figure, Double> figures =
                Samples.of(OFFICIAL_RUN.check(design).measured()).figures();
        return new Column(figures.get(Figure.ALL), figures.get(Figure.SERVERS), figures.get(Figure.OK) / 100);
    }

    private static List<String> row(
            String label,
            ToDoubleFunction<Column> figure,
            String digits,
            String percentDigits,
            Change theirs,
            Change ours) {
        String withPercent = digits + " (" + percentDigits.replace("%", "%+") + " %%)";
        return List.of(
                label,
                String.format(Locale.ROOT, digits, figure.applyAsDouble(theirs.before)),
                after(theirs, figure, withPercent),
                String.format(Locale.ROOT, digits, figure.applyAsDouble(ours.before)),
                after(ours, figure, withPercent));
    }

    private static String after(Change change, ToDoubleFunction<Column> figure, String format) {
        double value = figure.applyAsDouble(change.after);
        return String.format(Locale.ROOT, format, value, 100 * (value / figure.applyAsDouble(change.before) - 1));
    }
}
