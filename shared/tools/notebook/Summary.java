package tools.notebook;

import bench.run.Stage;
import bench.support.UserError;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import tools.measure.kit.Grid;
import tools.score.Markup;
import tools.score.Origin;
import tools.score.Row;
import workshop.exercise.Exercise;
import workshop.judge.Figure;

/** The table of all stages, in the workspace's README. */
record Summary(Path workspace, GeneratedPart part) {
    private static final List<String> HEADER = List.of(
            "Stage",
            "Version",
            "Verdict",
            "Server msgs/op",
            "Reference msgs/op",
            "Max latency or lag (ms)",
            "Reference (ms)");

    /** Uses the learner's README if it is Markdown or AsciiDoc. Any other is neither changed nor displaced. */
    static Summary in(Path workspace) {
        List<String> readmes = readmesIn(workspace);
        Optional<GeneratedPart> own = first(readmes, "md|markdown")
                .map(name -> new GeneratedPart(workspace.resolve(name), Markup.MARKDOWN))
                .or(() -> first(readmes, "adoc|asciidoc")
                        .map(name -> new GeneratedPart(workspace.resolve(name), Markup.ASCIIDOC)));
        Path folder = readmes.isEmpty() ? workspace : workspace.resolve(Notebook.FOLDER);
        return new Summary(workspace, own.orElse(new GeneratedPart(folder.resolve("README.adoc"), Markup.ASCIIDOC)));
    }

    private static List<String> readmesIn(Path workspace) {
        try (Stream<Path> files = Files.list(workspace)) {
            return files.map(file -> file.getFileName().toString())
                    .filter(name -> name.matches("(?i)readme(\\.\\w+)?"))
                    .sorted()
                    .toList();
        } catch (IOException e) {
            throw UserError.ofInput("cannot list the workspace's files: " + UserError.reason(e));
        }
    }

    private static Optional<String> first(List<String> names, String extensions) {
        return names.stream()
                .filter(name -> name.matches("(?i).*\\.(" + extensions + ")"))
                .findFirst();
    }

    /**
     * @param measured each stage's rows, with the reference first
     * @return whether the file changed
     */
    boolean write(Map<Exercise, List<Row>> measured) {
        Markup markup = part.markup();
        var lines = new ArrayList<List<String>>();
        measured.forEach((exercise, rows) ->
                lines.add(line(exercise, rows.getFirst(), best(rows.subList(1, rows.size())))));
        List<Stage> withPage = measured.keySet().stream().map(Exercise::stage).toList();
        List<String> open = Stage.ALL.stream()
                .filter(stage -> !withPage.contains(stage))
                .map(Stage::id)
                .toList();
        String content = Markup.join(List.of(
                markup.section(new Grid("Results", HEADER, lines)),
                markup.paragraph(
                        "Each row is the passing version that sends the fewest server messages. A stage's page has all"
                                + " its versions, and the method. To update this, run `./jbang score --notebook`."),
                open.isEmpty() ? "" : markup.paragraph("No page yet: " + String.join(", ", open) + ".")));
        return part.write("= My Gossip Glomers notebook\n\n", content, "");
    }

    /** Among equals, the latest version wins. */
    private static Row best(List<Row> versions) {
        Comparator<Row> bestFirst = Comparator.comparing((Row row) -> !row.passes())
                .thenComparing(row -> !row.problem().isEmpty())
                .thenComparingDouble(row -> row.cost().serverMsgsPerOp().mean());
        return versions.reversed().stream().min(bestFirst).orElseThrow();
    }

    private List<String> line(Exercise exercise, Row reference, Row version) {
        Path readmeFolder = part.file().toAbsolutePath().getParent();
        Path page = readmeFolder.relativize(
                Notebook.page(workspace, exercise.stage()).toAbsolutePath());
        return List.of(
                part.markup().link(Origin.withSlashes(page), exercise.id()) + " " + exercise.title(),
                part.markup().literal(version.name()),
                Row.verdictCell(version.verdict(), version.problem()),
                messages(version),
                messages(reference),
                delay(version),
                delay(reference));
    }

    private static String messages(Row row) {
        return Figure.SERVER_MESSAGES.format(row.cost().serverMsgsPerOp().mean());
    }

    private static String delay(Row row) {
        Double lag = row.cost().worstLagMs();
        return Grid.number("%.0f", lag == null ? row.cost().maxMs() : lag);
    }
}
