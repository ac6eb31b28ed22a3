package tools.score;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import tools.measure.kit.Grid;
import workshop.judge.Change;

/**
 * Describes several nodes for one stage. Each is compared with the nearest earlier one that passes.
 *
 * @param others are shown at the end of the table, and are not compared
 */
public record Comparison(List<Row> versions, List<Row> others, Markup markup) {
    private Optional<Row> baseline(int index) {
        return versions.subList(0, index).reversed().stream()
                .filter(Row::passes)
                .findFirst();
    }

    private List<Row> rows() {
        return Stream.concat(versions.stream(), others.stream()).toList();
    }

    /** Says what each version gains and what it costs. */
    public String changes() {
        var blocks = new ArrayList<String>();
        for (int i = 1; i < versions.size(); i++) {
            Row after = versions.get(i);
            Row before = baseline(i).orElse(versions.get(i - 1));
            String title = markup.literal(after.name()) + " against " + markup.literal(before.name());
            String list = markup.list(changes(before, after));
            blocks.add(markup == Markup.TERMINAL ? markup.heading(title) + list : markup.heading(title) + "\n" + list);
        }
        return Markup.join(blocks);
    }

    private List<String> changes(Row before, Row after) {
        for (Row row : List.of(after, before)) {
            if (!row.passes()) {
                return List.of("Not compared, because the verdict on " + markup.literal(row.name()) + " is "
                        + Row.verdictCell(row.verdict(), row.problem()) + ".");
            }
        }
        Deltas deltas = Deltas.between(before, after);
        var items = new ArrayList<String>();
        if (!after.isRight()) {
            items.add("Caution: the verdict is " + Row.verdictCell(after.verdict(), after.problem())
                    + ". Treat the gains with care: the workshop accepts no warning.");
        }
        if (before.ranAsProcesses() != after.ranAsProcesses()) {
            items.add("Caution: only one of them ran in real time, which adds to its latency and its wait.");
        }
        deltas.better().forEach(phrase -> items.add("Better: " + phrase));
        deltas.worse().forEach(phrase -> items.add("Worse: " + phrase));
        if (!deltas.same().isEmpty()) {
            items.add("About the same: " + String.join(", ", deltas.same()));
        }
        return items;
    }

    /** @param nameCell returns the markup for a row's name */
    public String table(String title, Function<Row, String> nameCell) {
        List<Row> rows = rows();
        FigureColumns columns = FigureColumns.of(rows.stream().map(Row::cost));
        var lines = new ArrayList<List<String>>();
        for (int i = 0; i < rows.size(); i++) {
            Row row = rows.get(i);
            lines.add(line(nameCell.apply(row), verdict(row), columns.cells(row.cost()), faultsSurvived(row)));
            if (i < versions.size() && row.passes()) {
                baseline(i).ifPresent(before -> lines.add(changeLine(before, row, columns)));
            }
        }
        List<String> header = line("Version", "Verdict", columns.headings(), "Faults survived");
        return markup.section(new Grid(title, header, lines));
    }

    private List<String> changeLine(Row before, Row after, FigureColumns columns) {
        List<Change> changes = Change.between(before.readings(), after.readings());
        List<String> cells = columns.figures().stream()
                .map(figure -> changes.stream()
                        .filter(change -> change.figure() == figure)
                        .map(Change::text)
                        .findFirst()
                        .orElse(""))
                .toList();
        return line(markup == Markup.TERMINAL ? "  change" : "(change)", "", cells, "");
    }

    private static List<String> line(String name, String verdict, List<String> figures, String faults) {
        var cells = new ArrayList<>(List.of(name, verdict));
        cells.addAll(figures);
        cells.add(faults);
        return cells;
    }

    private static String verdict(Row row) {
        String verdict = row.passes() && !row.isRight() ? "warning" : row.verdict();
        return row.ranAsProcesses() ? verdict + " (processes)" : verdict;
    }

    private static String faultsSurvived(Row row) {
        int tried = row.survived().size() + row.failedUnder().size();
        return tried == 0 ? "not tried" : row.survived().size() + " of " + tried;
    }

    /** Names the anomalies and the faults, for which the table has no room. Versions with the same note share a line. */
    public String notes() {
        var namesByNote = new LinkedHashMap<String, List<String>>();
        for (Row row : rows()) {
            var notes = new ArrayList<String>();
            if (!row.isRight()) {
                notes.add(Row.verdictCell(row.verdict(), row.problem()));
            }
            if (!row.failedUnder().isEmpty()) {
                notes.add("fails with added faults: " + String.join(", ", row.failedUnder()));
            }
            if (row.ranAsProcesses()) {
                notes.add("ran as processes in real time, so the figures vary from run to run");
            }
            if (!notes.isEmpty()) {
                namesByNote
                        .computeIfAbsent(String.join("; ", notes), _ -> new ArrayList<>())
                        .add(markup.literal(row.name()));
            }
        }
        return markup.list(namesByNote.entrySet().stream()
                .map(note -> String.join(", ", note.getValue()) + ": " + note.getKey())
                .toList());
    }

    /** Says how the figures were measured. */
    public static String method(int seeds) {
        return "Figures are from the stage's first official run, with " + seedCount(seeds)
                + ". \"About the same\" means that the seeds disagree about the direction, or that the change is too"
                + " small to show. Each fault is added to the stage's last run, and counts only if it had an effect."
                + " Added faults do not change the verdict. To try one, give check an option such as --faults crash.";
    }

    static String seedCount(int seeds) {
        return seeds == 1 ? "1 seed" : seeds + " seeds";
    }
}
