package workshop.grading;

import bench.report.Excerpt;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import workshop.PlatformName;
import workshop.Status;
import workshop.WorkspaceReport;
import workshop.WorkspaceReport.Row;

/** A class's results as CSV for a spreadsheet, with one row per learner. */
public final class GradeSheet {
    private static final String VERSION = "1";
    private static final int MAX_NAMES_SHOWN = 5;

    /** Without it, Excel does not read the file as UTF-8. */
    private static final String BYTE_ORDER_MARK = "\uFEFF";

    private static final List<String> EXERCISE_COLUMNS = List.of("status", "same_as", "failure", "replay");

    /** The start of anything that a spreadsheet may take for a formula, a number, a truth value or a date. */
    private static final Pattern NOT_TEXT = Pattern.compile(
            "(?i)(?!\\.{0,2}/)\\P{L}|(true|false)$|(jan|feb|mar|apr|may|jun|jul|aug|sep|oct|nov|dec)\\p{L}*\\W*\\d");

    /** A spreadsheet shows longer numbers rounded. */
    private static final Pattern EXACT_NUMBER = Pattern.compile("[1-9]\\d{0,10}");

    private GradeSheet() {}

    public static String of(List<Grade> grades, List<String> exerciseIds) {
        var header = new ArrayList<>(List.of("learner", "points", "max_points", "problem"));
        for (String id : exerciseIds) {
            EXERCISE_COLUMNS.forEach(column -> header.add(id + " " + column));
        }
        header.add("format_version");
        header.add("name");
        exerciseIds.forEach(id -> header.add(id + " points"));
        header.addAll(List.of("platform_id", "late", "same_code"));
        var sheet = new StringBuilder(BYTE_ORDER_MARK);
        sheet.append(line(header.stream().map(GradeSheet::quoted).toList()));
        for (Grade grade : grades) {
            var cells = new ArrayList<>(cells(grade.report(), exerciseIds));
            cells.add(
                    EXACT_NUMBER.matcher(grade.platformId()).matches() ? grade.platformId() : text(grade.platformId()));
            cells.add(text(grade.platformNames().stream().anyMatch(PlatformName::isLate) ? "late" : ""));
            cells.add(text(sameCode(grade, grades, exerciseIds)));
            sheet.append(line(cells));
        }
        return sheet.toString();
    }

    /** Returns text such as "Bo, Cy in 3c; Bo in 4". */
    private static String sameCode(Grade grade, List<Grade> grades, List<String> exerciseIds) {
        var matches = new ArrayList<String>();
        for (String id : exerciseIds.stream().filter(grade.code()::containsKey).toList()) {
            List<String> classmates = grades.stream()
                    .filter(other -> other != grade
                            && grade.code().get(id).equals(other.code().get(id)))
                    .map(Grade::label)
                    .toList();
            if (!classmates.isEmpty()) {
                matches.add(firstFew(classmates) + " in " + id);
            }
        }
        return String.join("; ", matches);
    }

    /** Shortens a list to fit in a cell. */
    static String firstFew(List<String> names) {
        int shown = Math.min(names.size(), MAX_NAMES_SHOWN);
        String rest = shown < names.size() ? " and " + (names.size() - shown) + " more" : "";
        return String.join(", ", names.subList(0, shown)) + rest;
    }

    /** A workspace that was not verified gets no points, not even zero. */
    private static List<String> cells(WorkspaceReport report, List<String> exerciseIds) {
        Optional<String> problem = report.error().or(report::warning);
        var cells = new ArrayList<String>();
        cells.add(text(report.folder()));
        cells.add(report.canBeGraded() ? String.valueOf(report.points()) : "");
        cells.add(report.canBeGraded() ? String.valueOf(report.maxPoints()) : "");
        cells.add(text(problem.orElse("")));
        for (String id : exerciseIds) {
            Optional<Row> row = row(report, id);
            cells.add(text(row.map(Row::status).map(Status::word).orElse("")));
            cells.add(text(row.flatMap(Row::sameAs).orElse("")));
            cells.add(text(row.flatMap(Row::reason).orElse("")));
            cells.add(text(row.flatMap(Row::replay).orElse("")));
        }
        cells.add(VERSION);
        cells.add(text(report.name()));
        for (String id : exerciseIds) {
            cells.add(row(report, id)
                    .filter(_ -> report.canBeGraded())
                    .map(row -> String.valueOf(row.points()))
                    .orElse(""));
        }
        return cells;
    }

    private static Optional<Row> row(WorkspaceReport report, String id) {
        return report.exercises().stream().filter(row -> row.id().equals(id)).findFirst();
    }

    static String text(String value) {
        return quoted(NOT_TEXT.matcher(value).lookingAt() ? "'" + value : value);
    }

    private static String quoted(String value) {
        return '"' + Excerpt.escaped(value).replace("\"", "\"\"") + '"';
    }

    static String line(List<String> cells) {
        return String.join(",", cells) + "\r\n";
    }
}
