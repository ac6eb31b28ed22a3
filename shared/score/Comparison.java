package score;

import bench.support.Grid;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import text.Plural;

/** Describes several nodes for one stage. Each is compared with the nearest earlier one that passes. */
public record Comparison(List<Row> versions, Markup markup) {
    private Optional<Row> baseline(int index) {
        return versions.subList(0, index).reversed().stream()
                .filter(Row::passes)
                .findFirst();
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
                        + row.verdictCell() + ".");
            }
        }
        Deltas deltas = Deltas.between(before, after);
        var items = new ArrayList<String>();
        if (!after.isRight()) {
            items.add("Caution: the verdict is " + after.verdictCell() + ". Treat the gains with care.");
        }
        if (before.ranAsProcesses() != after.ranAsProcesses()) {
            items.add("Caution: only one of them ran in real time, which adds to its latency and its wait.");
        }
        deltas.better().forEach(phrase -> items.add("Better: " + phrase));
        deltas.worse().forEach(phrase -> items.add("Worse: " + phrase));
        if (!deltas.same().isEmpty()) {
            items.add("About the same: " + String.join(", ", deltas.same()));
        }
        if (!deltas.unknown().isEmpty()) {
            int seeds = Math.min(before.samples().seeds(), after.samples().seeds());
            items.add("Cannot tell from " + Plural.count(seeds, "seed") + ": " + String.join(", ", deltas.unknown()));
        }
        deltas.unknownFaults().forEach(phrase -> items.add("Cannot tell: " + phrase));
        return items;
    }

    /**
     * Returns a table with a column for each node. A terminal gets several tables if one would be too wide.
     *
     * @param nameCell returns the markup for a node's name
     */
    public String table(String title, Function<Row, String> nameCell) {
        var tables = new ArrayList<String>();
        List<Row> rest = versions;
        while (!rest.isEmpty()) {
            int count = rest.size();
            while (count > 1 && !markup.fits(grid(title, rest.subList(0, count), nameCell))) {
                count--;
            }
            tables.add(markup.section(grid(title, rest.subList(0, count), nameCell)));
            rest = rest.subList(count, rest.size());
        }
        return Markup.join(tables);
    }

    private Grid grid(String title, List<Row> nodes, Function<Row, String> nameCell) {
        var lines = new ArrayList<List<String>>();
        lines.add(line("verdict", nodes, Comparison::verdict));
        for (Figure figure : Figure.comparedIn(nodes.stream().map(Row::cost).toList())) {
            lines.add(line(figure.label(), nodes, row -> row.cellAmong(versions, figure)));
        }
        lines.add(line("faults survived", nodes, Comparison::faultsSurvived));
        lines.add(line("seeds", nodes, row -> String.valueOf(row.samples().seeds())));
        return new Grid(title, line("version", nodes, nameCell), lines);
    }

    private static List<String> line(String heading, List<Row> nodes, Function<Row, String> cell) {
        return Stream.concat(Stream.of(heading), nodes.stream().map(cell)).toList();
    }

    /** The notes name the anomaly. */
    private static String verdict(Row row) {
        String verdict = row.verdictCell().replaceFirst("( \\(|: ).*", "");
        return row.ranAsProcesses() ? verdict + " (processes)" : verdict;
    }

    private static String faultsSurvived(Row row) {
        int tried = row.survived().size() + row.failedUnder().size();
        return tried == 0 ? "not tried" : row.survived().size() + " of " + tried;
    }

    /** Names the anomalies and the faults, for which the table has no room. Versions with the same note share a line. */
    public String notes() {
        var namesByNote = new LinkedHashMap<String, List<String>>();
        for (Row row : versions) {
            var notes = new ArrayList<String>();
            if (!row.isRight()) {
                notes.add(row.verdictCell());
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
    public static String method() {
        return "Figures are from the stage's first official run. A max is that of the worst seed. Client wait is the"
            + " time until a reply, which includes queueing behind the messages on their way to the node. Brackets"
            + " hold the confidence interval of a change. \"About the same\" rules out a change that matters. Where"
            + " the seeds cannot tell, try more with --seeds or --fault-seeds. Each fault is added to the stage's last"
            + " run, and counts only if it had an effect. Added faults do not change the verdict. To try one, give"
            + " check an option such as --faults crash. That may pass, because score also tries a crash at the worst"
            + " moment: just after a node acknowledges a write.";
    }
}
