package tools.notebook;

import bench.run.Stage;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import score.Comparison;
import score.ConstantAxis;
import score.Markup;
import score.Row;
import score.Scoring;
import score.SweepTable;
import score.Sweeps;
import workshop.exercise.Exercise;

/**
 * The text of a stage's page. It has no includes, which GitHub does not follow. {@code book} puts its plots in place of
 * the {@code score:plot} comments.
 *
 * @param workspace the workspace's folder
 */
record StagePage(Path workspace, Exercise exercise, Row reference, List<Row> versions, List<Sweeps.OfAnswer> sweeps) {
    private static final Markup MARKUP = Markup.ASCIIDOC;

    private Stage stage() {
        return exercise.stage();
    }

    /** Returns what a new page has above the measurements. */
    String opening() {
        return "= " + exercise.id() + ": " + exercise.title() + "\n\n"
                + question(designQuestion())
                + question("What failed first, and why?");
    }

    /** Returns what a new page has below the measurements. */
    String closing() {
        return "\n" + question("What did each change gain, and what did it cost?")
                + question("Which fault would hurt most, and what would surviving it take?")
                        .stripTrailing() + "\n";
    }

    private static String question(String text) {
        return "== " + text + "\n\n// Write your answer here.\n\n";
    }

    private String designQuestion() {
        return switch (stage().id().charAt(0)) {
            case '2' -> "Why can no two nodes generate the same id?";
            case '3' -> "How does a value reach every node?";
            case '4' -> "Where does the count live, and how stale can a read be?";
            case '5' -> "Who assigns an offset, and when can a poll see it?";
            case '6' -> "What can one transaction see of another?";
            case '8' -> "What must a node know before it may act?";
            case '9' -> "Which group may serve a key, and how does it know?";
            default -> "How does the node handle a request?";
        };
    }

    String measurements() {
        Row ours = reference.with("reference", reference.origin());
        var comparison = new Comparison(versions, List.of(ours), MARKUP);
        var command = new ArrayList<>(List.of("./jbang", "score", stage().id()));
        versions.forEach(version -> command.add(version.origin().file()));
        var blocks = new ArrayList<>(List.of(
                comparison.table("Measurements", row -> row == ours ? row.name() : link(row)),
                comparison.notes(),
                "// score:plot trade-offs\n",
                MARKUP.paragraph(Comparison.method() + " The run's options are `+"
                        + stage().runs().getFirst().arguments() + "+`. To repeat it:"),
                MARKUP.command(command),
                comparison.changes().replaceAll("(?m)^== ", "=== ")));
        for (int i = 0; i < sweeps.size(); i++) {
            Sweeps.OfAnswer sweep = sweeps.get(i);
            blocks.add(sweep.text(MARKUP));
            blocks.add("// score:plot sweep " + i + "\n");
            blocks.add(MARKUP.paragraph(
                    SweepTable.method(sweep.constant().seeds()) + staleness(sweep) + " To repeat it:"));
            blocks.add(MARKUP.command(commandOf(sweep)));
        }
        return Markup.join(blocks);
    }

    private static String link(Row row) {
        return MARKUP.link("../" + row.origin().file(), row.name());
    }

    private String staleness(Sweeps.OfAnswer sweep) {
        Optional<String> now =
                ConstantAxis.fingerprint(workspace.resolve(sweep.constant().file()), sweep.dimension());
        return now.equals(Optional.of(sweep.constant().fingerprint())) ? "" : " *The code has changed since then.*";
    }

    private static List<String> commandOf(Sweeps.OfAnswer sweep) {
        Sweeps.Varied constant = sweep.constant();
        String values =
                sweep.rows().stream().map(row -> row.value().toPlainString()).collect(Collectors.joining(","));
        var words = new ArrayList<>(
                List.of("./jbang", "score", constant.file(), "--sweep", sweep.dimension() + "=" + values));
        if (constant.seeds() != Scoring.QUICK.seeds()) {
            words.addAll(List.of("--seeds", String.valueOf(constant.seeds())));
        }
        if (constant.asProcesses()) {
            words.add("--processes");
        }
        return words;
    }
}
