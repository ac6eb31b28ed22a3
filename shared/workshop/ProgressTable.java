package workshop;

import bench.report.Excerpt;
import bench.support.TextTable;
import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import text.Plural;
import workshop.WorkspaceReport.Row;

/** Prints progress for a terminal. Every cell is escaped, because folder names and reasons come from learners. */
public final class ProgressTable {
    private static final String LEGEND = """
        + passed    s passed, solution seen    ~ changed since it passed
        o started   x failed when verified     . not started    ? missing
        g passed, goal missed\
        """;

    private final PrintWriter out;

    public ProgressTable(PrintWriter out) {
        this.out = out;
    }

    /** Prints one line per exercise. */
    public void printLearner(WorkspaceReport report) {
        var lines = new ArrayList<List<String>>();
        lines.add(List.of("  exercise", "title", "status", "notes"));
        for (var row : report.exercises()) {
            var marker = report.current().equals(Optional.of(row.id())) ? "> " : "  ";
            lines.add(
                    List.of(marker + row.id(), row.title(), row.status().word().replace('-', ' '), notes(row)));
        }
        printAligned(lines, "  ");
        out.println();
        String points = report.isWeighted() ? ", for " + report.points() + " of " + report.maxPoints() + " points" : "";
        out.println(report.passed() + " of " + report.exercises().size() + " exercises passed" + points + ".");
        remarks(report).forEach(remark -> out.println(Excerpt.escaped(remark)));
        report.exercises().stream().filter(row -> !row.missedGoals().isEmpty()).forEach(this::printMissedGoals);
    }

    private void printMissedGoals(Row row) {
        row.missedGoals().forEach(miss -> out.println(row.id() + " misses its goal: " + miss + "."));
        out.println("For its hints, open " + row.id() + " in watch, and press h.");
    }

    /** Prints one line per learner, and one column per exercise. */
    public void printClass(List<WorkspaceReport> reports, List<String> exerciseIds) {
        var lines = new ArrayList<List<String>>();
        // An id such as 3c-bug takes two lines, which keeps the columns narrow.
        lines.add(line("", "", "", exerciseIds.stream().map(id -> part(id, 0)).toList()));
        lines.add(line(
                "workspace",
                reports.stream().anyMatch(WorkspaceReport::isWeighted) ? "points" : "passed",
                "hints",
                exerciseIds.stream().map(id -> part(id, 1)).toList()));
        for (var report : reports) {
            lines.add(learnerLine(report, exerciseIds));
        }
        printAligned(lines, " ");
        out.println();
        out.println(LEGEND);
        for (var report : reports) {
            remarks(report).forEach(remark -> out.println(Excerpt.escaped(report.folder() + ": " + remark)));
        }
    }

    private static List<String> learnerLine(WorkspaceReport report, List<String> exerciseIds) {
        if (report.error().isPresent()) {
            return List.of(report.folder(), "error");
        }
        var rows = report.exercises();
        int hints = rows.stream().mapToInt(Row::hintsShown).sum();
        var symbolsById = rows.stream().collect(Collectors.toMap(Row::id, ProgressTable::symbol));
        // A learner who works in another language has no find-the-bug exercises.
        var symbols =
                exerciseIds.stream().map(id -> symbolsById.getOrDefault(id, "")).toList();
        return line(report.folder(), report.points() + "/" + report.maxPoints(), String.valueOf(hints), symbols);
    }

    private static List<String> line(String folder, String passed, String hints, List<String> exercises) {
        var cells = new ArrayList<>(List.of(folder, passed, hints));
        cells.addAll(exercises);
        return cells;
    }

    private static String part(String id, int index) {
        var parts = id.split("-", 2);
        return index < parts.length ? parts[index] : "";
    }

    private static String symbol(Row row) {
        return switch (row.status()) {
            case PASSED -> symbolOfPass(row);
            case FAILED -> "x";
            case STARTED -> "o";
            case CHANGED -> "~";
            case NOT_STARTED -> ".";
            case MISSING -> "?";
        };
    }

    private static String symbolOfPass(Row row) {
        if (row.solutionSeen()) {
            return "s";
        }
        return row.missedGoals().isEmpty() ? "+" : "g";
    }

    private static String notes(Row row) {
        var notes = new ArrayList<String>();
        if (!row.missedGoals().isEmpty()) {
            notes.add("goal missed");
        }
        if (row.status() == Status.CHANGED && !row.passedOtherTerms()) {
            notes.add("passed before the last edit");
        }
        row.anomaly().ifPresent(anomaly -> notes.add("last anomaly: " + anomaly));
        if (row.hintsShown() > 0) {
            notes.add(Plural.count(row.hintsShown(), "hint"));
        }
        if (row.solutionSeen()) {
            notes.add("solution seen");
        }
        return String.join(", ", notes);
    }

    private static List<String> remarks(WorkspaceReport report) {
        var remarks = new ArrayList<String>();
        report.error().map(Excerpt::line).ifPresent(remarks::add);
        report.warning().map(Excerpt::line).ifPresent(remarks::add);
        for (var row : report.exercises()) {
            if (row.status() == Status.FAILED) {
                var verb = row.recordedAsPassed() ? " is recorded as passed, but fails: " : " fails: ";
                remarks.add(Excerpt.line(row.id() + verb + row.reason().orElse("")));
            }
            row.replay().ifPresent(command -> remarks.add(row.id() + " replay: " + command));
            if (row.passedOtherTerms() && row.status() != Status.PASSED) {
                remarks.add(row.id() + " is recorded as passed, but under other options or limits.");
            }
            row.sameAs().ifPresent(file -> remarks.add(row.id() + " has the same code as " + file));
        }
        return remarks;
    }

    private void printAligned(List<List<String>> lines, String gap) {
        var escaped = lines.stream()
                .map(cells -> cells.stream().map(Excerpt::line).toList())
                .toList();
        new TextTable(escaped, gap).lines().forEach(out::println);
    }
}
