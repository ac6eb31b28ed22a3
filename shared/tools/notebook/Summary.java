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
import score.Change;
import score.Figure;
import score.Markup;
import score.Origin;
import score.Row;
import tools.measure.kit.Grid;
import workshop.exercise.Exercise;

/** The table of all stages, in the workspace's README. */
record Summary(Path workspace, GeneratedPart part) {
    private static final List<String> HEADER = List.of(
            "stage",
            "version",
            "verdict",
            Figure.SERVERS.label(),
            "reference",
            "max latency or lag (ms)",
            "reference (ms)");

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
                        "Each row is the latest passing version that no other is shown to beat in server messages. A"
                            + " stage's page has all its versions, and the method. To update this, run `./jbang score"
                            + " --notebook`."),
                open.isEmpty() ? "" : markup.paragraph("No page yet: " + String.join(", ", open) + ".")));
        return part.write("= My Gossip Glomers notebook\n\n", content, "");
    }

    /** The latest version wins, unless the seeds show that another sends fewer messages. */
    private static Row best(List<Row> versions) {
        Comparator<Row> bestFirst = Comparator.comparing((Row row) -> !row.passes())
                .thenComparing(row -> !row.problem().isEmpty())
                .thenComparing(row -> versions.stream()
                        .anyMatch(other ->
                                other.isRight() && Change.improves(Figure.SERVERS, row.samples(), other.samples())));
        return versions.reversed().stream().min(bestFirst).orElseThrow();
    }

    private List<String> line(Exercise exercise, Row reference, Row version) {
        Path readmeFolder = part.file().toAbsolutePath().getParent();
        Path page = readmeFolder.relativize(
                Notebook.page(workspace, exercise.stage()).toAbsolutePath());
        return List.of(
                part.markup().link(Origin.withSlashes(page), exercise.id()) + " " + exercise.title(),
                part.markup().literal(version.name()),
                version.verdictCell(),
                messages(version),
                messages(reference),
                delay(version),
                delay(reference));
    }

    private static String messages(Row row) {
        return Figure.SERVERS.format(row.cost().serverMsgsPerOp().mean());
    }

    private static String delay(Row row) {
        Map<Figure, Double> figures = row.cost().figures();
        return (figures.containsKey(Figure.LAG) ? Figure.LAG : Figure.MAX).cell(figures);
    }
}
