package tools.score;

import bench.run.Limits;
import bench.run.Verdict;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tools.measure.kit.Grid;
import workshop.judge.Figure;

/** Describes the sweep of a constant: its figures at each value, and which values keep within the stage's limits. */
public record ConstantTable(Sweeps.OfAnswer sweep, Markup markup) {
    public String text() {
        return Markup.join(List.of(markup.section(grid()), markup.list(conclusions())));
    }

    private Grid grid() {
        FigureColumns columns = FigureColumns.of(sweep.rows().stream().map(Sweeps.Row::cost));
        var header = new ArrayList<>(List.of("Value", "Verdict"));
        header.addAll(columns.headings());
        var lines = new ArrayList<List<String>>();
        for (Sweeps.Row row : sweep.rows()) {
            // A page outlives the edit that follows a sweep, so only the terminal marks the present value.
            boolean isPresent = markup == Markup.TERMINAL
                    && row.value().compareTo(sweep.constant().value()) == 0;
            var cells = new ArrayList<String>();
            cells.add(value(row) + (isPresent ? " (now)" : ""));
            cells.add(Row.verdictCell(row.verdict(), row.problem()));
            cells.addAll(columns.cells(row.cost()));
            lines.add(cells);
        }
        String title = "Sweep of " + markup.literal(sweep.dimension()) + " in " + markup.literal(sweep.answer());
        return new Grid(title, header, lines);
    }

    private String value(Sweeps.Row row) {
        return (row.value().toPlainString() + " " + sweep.constant().unit()).strip();
    }

    private List<String> conclusions() {
        List<Sweeps.Row> passing = sweep.rows().stream()
                .filter(row -> row.verdict().equals(Verdict.PASS.word()))
                .toList();
        List<String> limits = limits(sweep.constant().limits());
        var items = new ArrayList<String>();
        items.add(
                limits.isEmpty()
                        ? "This stage has no limit on messages, latency or lag."
                        : "Limits: below " + String.join(", ", limits) + ".");
        if (passing.isEmpty()) {
            items.add("None of these values passes.");
        } else {
            String values = passing.stream().map(this::value).collect(Collectors.joining(", "));
            items.add((limits.isEmpty() ? "Values that pass: " : "Within the limits: ") + values + ".");
            addCheapest(passing.stream().filter(row -> row.problem().isEmpty()).toList(), items);
        }
        if (sweep.constant().asProcesses()) {
            items.add("The node ran as processes in real time, so its figures vary from run to run.");
        }
        return items;
    }

    private void addCheapest(List<Sweeps.Row> correct, List<String> items) {
        if (correct.stream().map(ConstantTable::messages).distinct().count() > 1) {
            Sweeps.Row cheapest = Collections.min(
                    correct,
                    Comparator.comparingDouble(
                            row -> row.cost().serverMsgsPerOp().mean()));
            items.add("Of those, " + value(cheapest) + " sends the fewest server messages: " + messages(cheapest)
                    + " per operation.");
        }
    }

    private static String messages(Sweeps.Row row) {
        return Figure.SERVER_MESSAGES.format(row.cost().serverMsgsPerOp().mean());
    }

    private static List<String> limits(Limits limits) {
        return Stream.of(
                        Grid.number("%.0f server messages per operation", limits.serverMessagesPerOp()),
                        Grid.number("%.0f ms median latency", limits.medianMillis()),
                        Grid.number("%.0f ms max latency", limits.maxMillis()))
                .filter(limit -> !limit.isEmpty())
                .toList();
    }

    /** Says how the figures were measured. */
    public static String method(int seeds) {
        return "Each value was tried in a copy of the node, with " + Comparison.seedCount(seeds)
                + " of each official run. Figures are from the first run.";
    }
}
