package workshop.watch;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import score.Change;
import score.Figure;
import score.Row;
import workshop.judge.Judgement;

/** The figures of a pass, beside their change since the previous pass and the course's own figures. */
final class FigureTable {
    private static final String GAP = "  ";

    private FigureTable() {}

    private record Column(String heading, boolean isLeftAligned, Function<Figure, String> cell) {
        static Column ofNumbers(String heading, Map<Figure, Double> values) {
            return new Column(heading, false, figure -> figure.cell(values));
        }

        /** Pads a text to the width that the column needs for these rows. */
        String pad(String text, List<Figure> rows) {
            int width = rows.stream().map(cell).mapToInt(String::length).reduce(heading.length(), Math::max);
            return ("%" + (isLeftAligned ? "-" : "") + width + "s").formatted(text);
        }
    }

    static List<Line> of(Judgement.Passed passed, List<Change> changes, Optional<Scoreboard> measured) {
        int seeds = Math.min(
                passed.samples().seeds(),
                measured.map(board -> board.reference().samples().seeds()).orElse(Integer.MAX_VALUE));
        Optional<Scoreboard> scoreboard = measured.map(board -> board.onFirst(seeds));
        Map<Figure, Change> moved = changes.stream().collect(Collectors.toMap(Change::figure, change -> change));
        Optional<Row> best = scoreboard.flatMap(Scoreboard::best);
        var columns = new ArrayList<Column>();
        boolean hasAllColumns = !moved.isEmpty() && best.isPresent();
        columns.add(
                new Column("First " + seeds + " seeds", true, hasAllColumns ? FigureTable::shortLabel : Figure::label));
        columns.add(Column.ofNumbers("Yours", passed.samples().first(seeds).figures()));
        if (!moved.isEmpty()) {
            columns.add(new Column("Since last pass", true, figure -> describe(moved.get(figure))));
        }
        scoreboard.ifPresent(board -> columns.add(
                Column.ofNumbers("Reference", board.reference().cost().figures())));
        best.ifPresent(
                entry -> columns.add(Column.ofNumbers("Record", entry.cost().figures())));

        List<Figure> rows = List.copyOf(passed.figures().keySet());
        var lines = new ArrayList<Line>();
        lines.add(Line.heading(row(columns, rows, Column::heading)));
        for (Figure figure : rows) {
            String text = row(columns, rows, column -> column.cell().apply(figure));
            lines.add(new Line(style(moved.get(figure)), text));
        }
        if (!changes.isEmpty()) {
            lines.add(Line.aside("  Changes are averages over "
                    + changes.getFirst().seeds() + " seeds, with a confidence interval."));
        }
        if (changes.stream().anyMatch(change -> change.direction() == Change.Direction.UNKNOWN)) {
            lines.add(Line.aside("  To settle an uncertain one, keep versions with v: score runs more seeds."));
        }
        best.ifPresent(
                _ -> lines.add(Line.aside("  Record is our cheapest design with the guarantees of the reference.")));
        scoreboard.ifPresent(
                board -> board.notes(passed.samples()).forEach(note -> lines.add(Line.aside("  " + note))));
        return lines;
    }

    /** Leaves room for a change and its interval in a terminal of 80 columns. */
    private static String shortLabel(Figure figure) {
        return figure.label().replace(" per operation", "/op");
    }

    private static String row(List<Column> columns, List<Figure> rows, Function<Column, String> text) {
        return columns.stream()
                .map(column -> GAP + column.pad(text.apply(column), rows))
                .collect(Collectors.joining())
                .stripTrailing();
    }

    private static String describe(Change change) {
        return change == null ? "" : change.estimate();
    }

    private static Line.Style style(Change change) {
        return switch (change == null ? Change.Direction.SAME : change.direction()) {
            case BETTER -> Line.Style.SUCCESS;
            case WORSE -> Line.Style.FAILURE;
            case SAME, UNKNOWN -> Line.Style.PLAIN;
        };
    }
}
