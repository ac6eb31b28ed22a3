package score;

import bench.run.Limits;
import bench.support.Grid;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import text.Plural;

/** Describes a sweep: its figures at each value and, for a constant, which value to choose. */
public record SweepTable(Sweeps.OfAnswer sweep, Markup markup) {
    public String text() {
        return Markup.join(List.of(markup.section(grid()), markup.list(isOfConstant() ? conclusions() : List.of())));
    }

    private boolean isOfConstant() {
        return sweep.constant() != null;
    }

    private Grid grid() {
        List<Figure> figures =
                Figure.comparedIn(sweep.rows().stream().map(Sweeps.Row::cost).toList());
        boolean showsBound = !isOfConstant() && sweep.rows().stream().anyMatch(row -> row.boundPerOp() > 0);
        var header = new ArrayList<>(List.of("value", "verdict"));
        figures.forEach(figure -> header.add(figure.label()));
        if (showsBound) {
            header.add("lower bound");
        }
        var lines = new ArrayList<List<String>>();
        for (Sweeps.Row row : sweep.rows()) {
            // A page outlives the edit that follows a sweep, so only the terminal marks the present value.
            boolean isPresent = markup == Markup.TERMINAL
                    && isOfConstant()
                    && row.value().compareTo(sweep.constant().value()) == 0;
            var cells = new ArrayList<String>();
            cells.add(value(row) + (isPresent ? " (now)" : ""));
            cells.add(Row.verdictCell(row.verdict(), row.problem(), ""));
            figures.forEach(figure -> cells.add(figure.cell(row.cost().figures())));
            if (showsBound) {
                cells.add(Figure.SERVERS.format(row.boundPerOp()));
            }
            lines.add(cells);
        }
        String title = "Sweep of " + markup.literal(sweep.dimension()) + " in " + markup.literal(sweep.answer());
        return new Grid(title, header, lines);
    }

    private String value(Sweeps.Row row) {
        return (row.value().toPlainString() + " "
                        + (isOfConstant() ? sweep.constant().unit() : ""))
                .strip();
    }

    private String values(Stream<Sweeps.Row> rows) {
        return rows.map(this::value).collect(Collectors.joining(", "));
    }

    private List<String> conclusions() {
        var items = new ArrayList<String>();
        String limits = limits().entrySet().stream()
                .map(limit -> limit.getKey().label() + Grid.number(" below %.0f", limit.getValue()))
                .collect(Collectors.joining(", "));
        items.add(
                limits.isEmpty() ? "This stage has no limit on messages, latency or lag." : "Limits: " + limits + ".");
        String passing = values(sweep.rows().stream().filter(Sweeps.Row::passes));
        if (markup == Markup.TERMINAL) {
            items.add(passing.isEmpty() ? "None of these values passes." : "Values that pass: " + passing + ".");
        }
        for (Sweeps.Row row : sweep.rows()) {
            if (row.strict() != null && row.strict().failedSeed() != null) {
                items.add(value(row) + " passed the sweep's seeds, but fails check at seed "
                        + row.strict().failedSeed() + ".");
            }
        }
        sweep.candidates().stream()
                .filter(row -> row.strict() != null)
                .findFirst()
                .ifPresent(row -> items.addAll(recommendation(row)));
        if (sweep.constant().asProcesses()) {
            items.add("The node ran as processes in real time, so its figures vary from run to run.");
        }
        return items;
    }

    private List<String> recommendation(Sweeps.Row chosen) {
        var items = new ArrayList<String>();
        items.add("Recommended: %s, with %s %s. It passes the runs of check."
                .formatted(value(chosen), Figure.SERVERS.format(chosen.messages()), Figure.SERVERS.label()));
        limits().forEach((figure, limit) -> {
            Double worst = chosen.strict().worst().get(figure.key());
            if (worst != null) {
                items.add("Margin in that check: %s reached %s, which is %s below the limit."
                        .formatted(figure.label(), figure.format(worst), figure.format(limit - worst)));
            }
        });
        String rivals = values(sweep.candidates().stream()
                .filter(row -> row != chosen && !Change.improves(Figure.SERVERS, row.bySeed(), chosen.bySeed())));
        if (!rivals.isEmpty()) {
            items.add("These seeds do not show that it sends fewer messages than " + rivals + ".");
        }
        return items;
    }

    private Map<Figure, Double> limits() {
        Limits stage = sweep.constant().limits();
        var limits = new EnumMap<Figure, Double>(Figure.class);
        limits.put(Figure.SERVERS, stage.serverMessagesPerOp());
        limits.put(Figure.P50, stage.medianMillis());
        limits.put(Figure.MAX, stage.maxMillis());
        limits.values().removeIf(Objects::isNull);
        return limits;
    }

    /** Says how the figures were measured. */
    public static String method(int seeds) {
        return "Each value was tried in a copy of the node, with " + Plural.count(seeds, "seed")
                + " of each official run. Figures are from the first run.";
    }
}
