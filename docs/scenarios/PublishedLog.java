package scenarios;

import bench.source.SourceProblem;
import bench.support.Repository;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.ToDoubleFunction;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import score.Figure;
import score.Published;
import score.Samples;

/** Sets what the published cache of stage 5c saves beside what ours does. */
final class PublishedLog {
    private static final VariedRun OFFICIAL_RUN = new VariedRun("5c", "--time-limit 20", 10);

    /** From the write-up that {@link Published} cites. */
    private static final double AVAILABILITY_BEFORE = 0.999_493_9;

    private static final double AVAILABILITY_AFTER = 0.999_516_2;

    private static final Path FIGURES = Path.of("docs/measured/figures.adoc");

    private record Column(double allMessages, double serverMessages, double availability) {}

    private record Change(Column before, Column after) {}

    private PublishedLog() {}

    static List<List<String>> besideOurs() throws IOException, SourceProblem {
        var theirs = new Change(published("5b", AVAILABILITY_BEFORE), published("5c", AVAILABILITY_AFTER));
        var simulated = new Change(simulated("5b"), simulated("5c"));
        var ours = new Change(underMaelstrom("5b", simulated.before), underMaelstrom("5c", simulated.after));
        return List.of(
                List.of("figure", "published, before", "published, after", "our baseline", "our solution"),
                row("messages per operation, under Maelstrom", Column::allMessages, "%.2f", "%.0f", theirs, ours),
                row("server messages, under Maelstrom", Column::serverMessages, "%.2f", "%.0f", theirs, ours),
                Stream.concat(
                                Stream.of("server messages, simulated", "-", "-"),
                                cells(simulated, Column::serverMessages, "%.2f", "%.0f"))
                        .toList(),
                row("availability", Column::availability, "%.7f", "%.3f", theirs, ours));
    }

    private static Column published(String stage, double availability) {
        Published figures = Published.of(stage).getFirst();
        return new Column(figures.allMsgsPerOp(), figures.serverMsgsPerOp(), availability);
    }

    private static Column simulated(String stage) throws SourceProblem {
        Map<Figure, Double> figures =
                Samples.of(OFFICIAL_RUN.check(stage).measured()).figures();
        return new Column(figures.get(Figure.ALL), figures.get(Figure.SERVERS), figures.get(Figure.OK) / 100);
    }

    /** Takes the messages from the table of official runs, which has no availability. */
    private static Column underMaelstrom(String stage, Column simulated) throws IOException {
        var row = Pattern.compile("(?m)^\\|" + stage + " +\\|maelstrom +\\|pass +\\|\\d+ +\\|([\\d.]+) +\\|([\\d.]+)")
                .matcher(Files.readString(Repository.root().resolve(FIGURES)));
        if (!row.find()) {
            throw new IOException(
                    FIGURES + " has no pass of " + stage + " under Maelstrom. Run ./jbang book --real figures.");
        }
        return new Column(Double.parseDouble(row.group(1)), Double.parseDouble(row.group(2)), simulated.availability);
    }

    private static List<String> row(
            String label,
            ToDoubleFunction<Column> figure,
            String digits,
            String percentDigits,
            Change theirs,
            Change ours) {
        return Stream.of(
                        Stream.of(label),
                        cells(theirs, figure, digits, percentDigits),
                        cells(ours, figure, digits, percentDigits))
                .flatMap(cells -> cells)
                .toList();
    }

    /** Returns the figure before the change, and after it with the difference in percent. */
    private static Stream<String> cells(
            Change change, ToDoubleFunction<Column> figure, String digits, String percentDigits) {
        double before = figure.applyAsDouble(change.before);
        double after = figure.applyAsDouble(change.after);
        String withPercent = digits + " (" + percentDigits.replace("%", "%+") + " %%)";
        return Stream.of(
                String.format(Locale.ROOT, digits, before),
                String.format(Locale.ROOT, withPercent, after, 100 * (after / before - 1)));
    }
}
