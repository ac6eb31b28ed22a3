package book;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static testing.Texts.assertContains;

import bench.explain.story.PrintedTrace;
import bench.process.Children;
import bench.report.html.ReportPage;
import cli.Check;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import node.Json;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import score.plot.Palette;
import site.Checks;
import site.Course;
import site.Orphans;
import site.Recipe;
import site.RecordedRun;
import site.Result;
import site.RunPicture;
import site.RunPictures;
import site.SpaceTime;
import testing.FullRun;
import testing.Matrix;

/** The files in docs/measured are the ones that pages use, and their commands reproduce them. */
class MeasuredTest {
    private static final Path ROOT = Path.of("").toAbsolutePath();

    static final Checks IN_THIS_JVM = new Checks(MeasuredTest::run, new PrintWriter(Writer.nullWriter()));

    @TempDir
    Path folder;

    @Test
    void everyFileIsUsedByAPage() throws IOException {
        assertEquals(List.of(), Orphans.in(ROOT), "run ./jbang book --redraw to delete them");
    }

    @Test
    void orphansAreDeletedButPagesAndTheirFilesStay() throws IOException {
        Path root = SmallBook.in(folder, "include::../docs/measured/failures/shown.txt[]");
        Path measured = root.resolve("docs/measured");
        Files.createDirectories(measured.resolve("failures"));
        for (String name : List.of("failures/shown.txt", "failures/old.svg", "old.txt", "draft.adoc")) {
            Files.createFile(measured.resolve(name));
        }
        Orphans.delete(root);
        assertTrue(Files.exists(measured.resolve("failures/shown.txt")));
        assertFalse(Files.exists(measured.resolve("failures/old.svg")));
        assertEquals(List.of(Path.of("docs/measured/draft.adoc")), Orphans.in(root));
    }

    private static Children.Finished run(List<String> words) {
        Check verb = Check.run(words);
        return new Children.Finished(verb.exit(), verb.out() + verb.err());
    }

    /** Returns the stored picture without its command and its style sheet. */
    private static String storedPicture(Recipe recipe) throws IOException {
        String svg = Files.readString(recipe.file(".svg"));
        return svg.replaceAll("(?s)\n<metadata>.*?</metadata>|<style>.*</style>\n", "");
    }

    private static Stream<Recipe> recipes(Recipe.Kind kind) throws IOException {
        return Recipe.of(ROOT, Course.written(ROOT)).stream().filter(recipe -> recipe.kind() == kind);
    }

    private static String refresh(Recipe recipe) {
        return "run ./jbang book --measure " + recipe.page();
    }

    private static void assertShown(Recipe recipe, String output) throws IOException {
        Result result = Result.of(ROOT, recipe);
        assertEquals(result.asShown(ROOT, output), result.shown(ROOT).orElseThrow(), refresh(recipe));
    }

    @Test
    void theOptionReferenceIsCurrent() throws IOException {
        Path generated = folder.resolve("options.adoc");
        Check.run("generate-reference", "--adoc", generated.toString()).passes();
        Recipe recipe = recipes(Recipe.Kind.TABLE)
                .filter(table -> table.page().equals("commands"))
                .findFirst()
                .orElseThrow();
        assertShown(recipe, Files.readString(generated));
    }

    /** Failures are kept under the node's name, so two different commands for one node would overwrite each other. */
    @Test
    void eachFailureHasOneCommand() throws IOException {
        List<Recipe> failures = failures().toList();
        for (Recipe one : failures) {
            for (Recipe other : failures) {
                if (one.file(".txt").equals(other.file(".txt"))) {
                    assertEquals(one.command(), other.command(), "pages " + one.page() + " and " + other.page());
                }
            }
        }
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("failures")
    void eachFailureHasAReportAndItsDiagram(Recipe recipe) throws IOException {
        var report = Json.MAPPER.readTree(Files.readString(recipe.file(".json")));
        assertEquals(ReportPage.DATA_VERSION, report.get("version").asInt(), refresh(recipe));
        assertEquals(recipe.command(), report.get("replay").asString(), refresh(recipe));
        if (!isDrawnByHand(recipe)) {
            assertEquals(storedPicture(recipe), new SpaceTime(report).svg(), refresh(recipe));
        }
    }

    private static boolean isDrawnByHand(Recipe recipe) {
        return Files.exists(
                Path.of("docs/drawings/failures").resolve(recipe.file(".svg").getFileName()));
    }

    static Stream<Recipe> failures() throws IOException {
        return recipes(Recipe.Kind.FAILURE);
    }

    static List<Recipe> failuresToRepeat() throws IOException {
        return Matrix.named(failures().toList(), ".*page=3c", ".*page=4", ".*page=5a", ".*page=6a");
    }

    @Tag("long")
    @ParameterizedTest(name = "{0}")
    @MethodSource("failuresToRepeat")
    void aFailureHappensAgain(Recipe recipe) throws IOException {
        String output = isDrawnByHand(recipe)
                ? repeatStoredRun(recipe)
                : Check.run(recipe.words()).out();
        assertContains(output, ": " + recipe.command());
        PrintedTrace.in(output.lines().toList()).assertWholeOrSaysSo();
        if (Result.of(ROOT, recipe).shown(ROOT).isPresent()) { // a page may show only the diagram
            int begin = output.lastIndexOf('\n', output.indexOf("  ✗ ")) + 1;
            assertShown(recipe, output.substring(begin));
        }
    }

    /** Returns what the command prints. It must make the stored run, which {@code DrawnFailuresTest} relies on. */
    private String repeatStoredRun(Recipe recipe) throws IOException {
        Path page = folder.resolve("report.html");
        String output = Check.run(recipe.words(), "--report", page.toString()).out();
        RecordedRun stored = RecordedRun.of(Json.MAPPER.readTree(recipe.file(".json")));
        RecordedRun repeated = RecordedRun.of(Json.MAPPER.readTree(ReportPage.dataIn(Files.readString(page))));
        assertTrue(stored.equals(repeated), refresh(recipe));
        return output;
    }

    static Stream<Recipe> outputs() throws IOException {
        return recipes(Recipe.Kind.OUTPUT);
    }

    @ParameterizedTest(name = "{0}", allowZeroInvocations = true)
    @MethodSource("outputs")
    @FullRun
    void anOutputIsPrintedAgain(Recipe recipe) throws IOException {
        Path again = folder.resolve("again.txt");
        Check.run(recipe.words(), "--text", again.toString());
        assertShown(recipe, Files.readString(again));
    }

    static Stream<Recipe> realRuns() throws IOException {
        return recipes(Recipe.Kind.REAL);
    }

    /** Real runs cannot be repeated exactly, but their tables must at least come from the page's current command. */
    @ParameterizedTest(name = "{0}")
    @MethodSource("realRuns")
    void aRealRunWasMadeWithTheCommandInThePage(Recipe recipe) throws IOException {
        String table = Result.of(ROOT, recipe).shown(ROOT).orElseThrow();
        assertEquals(
                "// " + recipe.command(),
                table.lines().findFirst().orElseThrow(),
                "run ./jbang book --real " + recipe.page());
    }

    static Stream<Recipe> plots() throws IOException {
        return recipes(Recipe.Kind.PLOT);
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("plots")
    void aPlotWasDrawnFromTheCommandInThePage(Recipe recipe) throws IOException {
        String metadata = "<metadata>" + recipe.command() + "</metadata>";
        assertTrue(Files.readString(recipe.file(".svg")).contains(metadata), refresh(recipe));
    }

    static List<Recipe> plotsToDraw() throws IOException {
        return Matrix.named(plots().toList(), ".*page=3b", ".*page=5a");
    }

    @Tag("long")
    @ParameterizedTest(name = "{0}")
    @MethodSource("plotsToDraw")
    void aPlotIsDrawnAgain(Recipe recipe) throws IOException {
        RunPicture again = new RunPictures(IN_THIS_JVM).picture(recipe);
        assertEquals(
                new Palette().paint(storedPicture(recipe)).strip(), again.svg().strip(), refresh(recipe));
        if (Result.of(ROOT, recipe).shown(ROOT).isPresent()) { // a page may show only the plot
            assertShown(recipe, "// " + recipe.command() + "\n" + again.table());
        }
    }
}
