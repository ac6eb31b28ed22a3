package workshop.grading;

import bench.report.Excerpt;
import java.util.List;
import java.util.stream.Collectors;
import workshop.WorkspaceReport;
import workshop.WorkspaceReport.Row;

/** The page that one learner gets back. It leaves out {@code same_as}, which can name the instructor's solution. */
final class FeedbackPage {
    static final String FILE = "feedback.html";

    private static final String HEAD = """
        <!DOCTYPE html>
        <html lang="en">
        <meta charset="utf-8">
        <meta name="viewport" content="width=device-width">
        <meta name="format-version" content="1">
        <title>Feedback</title>
        <style>
        :root { color-scheme: light dark; }
        body { font: 1rem/1.5 system-ui, sans-serif; max-width: 60rem; margin: 2rem auto; padding: 0 1rem; }
        pre { font-size: 0.85rem; white-space: pre-wrap; background: #8882; padding: 1rem; }
        </style>
        """;

    private final StringBuilder html = new StringBuilder(HEAD);
    private final StringBuilder plainText = new StringBuilder();

    /** @param notes about the submission as a whole */
    FeedbackPage(WorkspaceReport report, List<String> notes) {
        add("h1", "Feedback for " + report.name());
        if (report.canBeGraded()) {
            add("p", "Points: " + report.points() + " of " + report.maxPoints());
        }
        notes.forEach(note -> add("p", note));
    }

    /** @param replay as the learner would type it; empty if nothing failed */
    void addExercise(Row row, List<String> failure, String replay) {
        add("h2", "Exercise " + row.id() + ", " + row.title() + ": " + row.points() + " of " + row.maxPoints());
        switch (row.status()) {
            case PASSED -> add("p", "Passed.");
            case MISSING -> add("p", "No file was handed in for this exercise.");
            case FAILED -> {
                if (row.points() > 0) {
                    add("p", "The node is correct, but misses a limit.");
                }
                add("pre", failure.isEmpty() ? row.reason().orElse("") : String.join("\n", failure));
                add("p", "To repeat this, run in your workspace:");
                add("pre", replay);
            }
            default -> add("p", "The file is the untouched starter.");
        }
    }

    String html() {
        return html.toString();
    }

    String plainText() {
        return plainText.toString();
    }

    private void add(String tag, String text) {
        String printable = text.lines().map(Excerpt::escaped).collect(Collectors.joining("\n"));
        plainText.append(printable).append("\n\n");
        String escaped = printable.replace("&", "&amp;").replace("<", "&lt;").replace(">", "&gt;");
        html.append("<%s>%s</%s>\n".formatted(tag, escaped, tag));
    }
}
