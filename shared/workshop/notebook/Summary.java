package workshop.notebook;

import bench.run.Stage;
import bench.support.CourseAddress;
import bench.support.Grid;
import bench.support.Repository;
import bench.support.UserError;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import score.Figure;
import score.Markup;
import score.Origin;
import score.Row;
import workshop.Workspace;

/** The course, the table of all stages and the way to repeat it, in the workspace's README. */
record Summary(Workspace workspace, GeneratedPart part) {
    private static final List<String> HEADER = List.of(
            "stage",
            "version",
            "verdict",
            Figure.SERVERS.label(),
            "reference",
            "max latency or lag (ms)",
            "reference (ms)");

    /** Uses the learner's README if it is Markdown or AsciiDoc. Any other is neither changed nor displaced. */
    static Summary in(Workspace owner) {
        Path workspace = owner.folder();
        List<String> readmes = readmesIn(workspace);
        Optional<GeneratedPart> own = first(readmes, "md|markdown")
                .map(name -> new GeneratedPart(workspace.resolve(name), Markup.MARKDOWN))
                .or(() -> first(readmes, "adoc|asciidoc")
                        .map(name -> new GeneratedPart(workspace.resolve(name), Markup.ASCIIDOC)));
        Path folder = readmes.isEmpty() ? workspace : workspace.resolve(WriteUp.FOLDER);
        return new Summary(owner, own.orElse(new GeneratedPart(folder.resolve("README.adoc"), Markup.ASCIIDOC)));
    }

    /** Returns the summaries that were written into other READMEs before this one took their place. */
    List<Summary> others() {
        return Stream.concat(readmesIn(workspace.folder()).stream(), Stream.of(WriteUp.FOLDER + "/README.adoc"))
                .filter(name -> name.matches("(?i).*\\.(md|markdown|adoc|asciidoc)"))
                .map(name -> new GeneratedPart(
                        workspace.folder().resolve(name),
                        name.matches("(?i).*doc") ? Markup.ASCIIDOC : Markup.MARKDOWN))
                .filter(other -> !other.equals(part) && other.exists())
                .map(other -> new Summary(workspace, other))
                .toList();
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

    /** A project in another language has no launcher of its own. */
    static String launcher(Workspace workspace) {
        return workspace.exists() ? "./jbang" : "../glomers-course/jbang";
    }

    Draft draft(List<StageResults> measured) {
        Markup markup = part.markup();
        String challenges = markup == Markup.MARKDOWN
                ? "[Gossip Glomers](https://fly.io/dist-sys/)"
                : "https://fly.io/dist-sys/[Gossip Glomers]";
        boolean hasStale = measured.stream()
                .anyMatch(results -> results.stale().contains(results.best())
                        || results.stale().contains(results.reference()));
        String content = Markup.join(List.of(
                markup.paragraph("These are my solutions to the course _Gossip Glomers in Java_, which builds on "
                        + challenges + ", the distributed systems challenges by Fly.io and Kyle Kingsbury."),
                markup.section(new Grid(
                        "Results", HEADER, measured.stream().map(this::line).toList())),
                markup.paragraph(
                        "Each row is my latest passing version that no other is shown to beat in server messages,"
                                + " beside the course's own solution, the reference. "
                                + StageResults.provenance(measured.stream()
                                        .map(StageResults::best)
                                        .toList())),
                hasStale
                        ? markup.paragraph("\"Out of date\" means that the code has changed since it was measured.")
                        : "",
                unlisted(measured),
                markup.heading("Repeat the figures"),
                setup(),
                markup.paragraph("Each stage's page has the commands that repeat its figures, under \"Method\". `"
                        + launcher(workspace) + " score --notebook` updates the pages.")));
        return part.draft("= My Gossip Glomers notebook\n\n", content, "");
    }

    private String unlisted(List<StageResults> measured) {
        String links = Stage.ALL.stream()
                .filter(stage -> Files.exists(WriteUp.page(workspace, stage)))
                .filter(stage -> measured.stream().map(StageResults::stage).noneMatch(stage::equals))
                .map(this::link)
                .collect(Collectors.joining(", "));
        return links.isEmpty() ? "" : part.markup().paragraph("Pages without stored measurements: " + links + ".");
    }

    private String setup() {
        Optional<String> address = CourseAddress.forVisitors(Repository.root());
        String commands = address.map(known -> "    git clone " + known + " ../glomers-course\n")
                        .orElse("")
                + (workspace.exists() ? "    ../glomers-course/jbang start .\n" : "");
        String course = address.isPresent()
                ? ""
                : " Ask me for its repository or its archive, `gossip-glomers.zip`, and make its folder"
                        + " `../glomers-course`.";
        return "You need JDK 25 or newer, and the course." + course
                + (commands.isEmpty() ? "\n" : " In a clone of this repository, run:\n\n" + commands);
    }

    private String link(Stage stage) {
        Path readmeFolder = part.file().toAbsolutePath().getParent();
        Path page = readmeFolder.relativize(WriteUp.page(workspace, stage).toAbsolutePath());
        return part.markup().link(Origin.withSlashes(page), stage.id());
    }

    private List<String> line(StageResults results) {
        Row version = results.best();
        return List.of(
                link(results.stage()) + " " + results.versions().exercise().title(),
                part.markup().literal(version.name()) + results.caveat(version),
                version.verdictCell(),
                messages(version),
                messages(results.reference())
                        + results.caveat(results.reference())
                        + results.stronger()
                                .map(row -> " (a durable design: " + messages(row) + ")")
                                .orElse(""),
                delay(version),
                delay(results.reference()));
    }

    private static String messages(Row row) {
        return Figure.SERVERS.format(row.cost().serverMsgsPerOp().mean());
    }

    private static String delay(Row row) {
        Map<Figure, Double> figures = row.cost().figures();
        return (figures.containsKey(Figure.LAG) ? Figure.LAG : Figure.MAX).cell(figures);
    }
}
