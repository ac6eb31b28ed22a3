package book;

import static java.nio.file.StandardCopyOption.REPLACE_EXISTING;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import bench.Check;
import bench.checker.counter.CounterAction;
import bench.checker.set.SetAction;
import bench.run.Stage;
import bench.run.Trial;
import bench.workload.Workloads;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Random;
import java.util.function.Predicate;
import node.Json;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import site.BrokenBook;
import site.Course;
import site.Figures;
import site.Numbers;

/** A page's numbers are those of the runs and of the code, and what follows from an official run is what the stage gives. */
class NumbersTest {
    private static final int DRAWN = 100_000;

    @TempDir
    Path folder;

    private static String number(String stage, String name) throws IOException {
        return Numbers.of(Path.of(""), Path.of("challenges", stage + ".adoc")).get(name);
    }

    private static Trial official(String stage) {
        return Stage.find(stage).orElseThrow().runs().getFirst().with(List.of());
    }

    private static String rounded(double value) {
        return String.format(Locale.ROOT, "%.2f", value);
    }

    /** The part of a stage's operations that are of a kind. */
    private static double part(String stage, Predicate<Object> kind) {
        var options = official(stage).options();
        var generator = Workloads.named(options.workload()).generator(options, new Random(1));
        int found = 0;
        for (int i = 0; i < DRAWN; i++) if (kind.test(generator.next(0, 0))) found++;
        return (double) found / DRAWN;
    }

    /** As {@code Bound.java} derives it. */
    @ParameterizedTest
    @ValueSource(strings = {"3d", "3e"})
    void aHubSpeaksBeforeAValueIsLate(String stage) throws IOException {
        var options = official(stage).options();
        double restMillis = official(stage).limits().maxMillis() - options.latencyMillis();
        assertEquals(
                rounded(2 * (options.nodeCount() - 1) * 1000 / restMillis / options.rate()),
                number(stage, "hub-bound"));
    }

    @Test
    void aLeafSendsWhatItsClientsBroadcast() throws IOException {
        double nodes = official("3d").options().nodeCount();
        double broadcasts = part("3d", action -> action instanceof SetAction.Broadcast);
        assertEquals(rounded(broadcasts * (nodes - 1) / nodes), number("3d", "leaves-say"));
    }

    @Test
    void anAddThatAddsSomethingIsWrittenAndAnswered() throws IOException {
        double adds = part("4", action -> action instanceof CounterAction.Add(var delta) && delta > 0);
        assertEquals(rounded(2 * adds), number("4", "store-bound"));
    }

    /** As many messages a second as chapter 6b explains, also where there are more nodes than the stage has. */
    @Tag("long")
    @Test
    void aBusyNodeThatTellsOneOtherAPeriodSendsWhatIsSaidOfIt() throws IOException {
        var root = SmallBook.in(folder, "");
        var scores = Path.of("docs/measured/score/6b.json");
        Files.createDirectories(root.resolve(scores).getParent());
        Files.writeString(
                root.resolve(scores), Files.readString(scores).replaceFirst("--node-count 2", "--node-count 5"));
        Files.copy(Path.of("challenges/6b.java"), root.resolve("challenges/6b.java"), REPLACE_EXISTING);
        var said = Numbers.of(root, Path.of("challenges/6b.adoc")).get("paced-a-second");
        var results = folder.resolve("results.json");
        Check.run(("check 6b --node-count 5 --rate 2500 --time-limit 10 --seeds 1 --json " + results).split(" "));
        double sent = Json.MAPPER
                .readTree(Files.readString(results))
                .at("/runs/0/msgs_per_op/servers")
                .doubleValue();
        assertEquals(Double.parseDouble(said), 2500 * sent, 20);
    }

    static List<Course.Entry> pages() {
        return Course.written(Path.of(""));
    }

    /** A forge knows no other. */
    @ParameterizedTest(name = "{0}")
    @MethodSource("pages")
    void aPageHasItsNumbersInItsHead(Course.Entry page) throws IOException {
        var text = Files.readString(page.source());
        assertEquals(Numbers.written(text, Numbers.of(Path.of(""), page.source())), text, "run ./jbang book --redraw");
    }

    /** {@code {answer-max}} would be a latency on one day and a constant on the next. */
    @Test
    void aConstantDoesNotTakeThePlaceOfWhatWasMeasured() throws IOException {
        var root = SmallBook.in(folder, "");
        var figures =
                Files.createDirectories(root.resolve("docs/measured/stages")).resolve("1.json");
        Files.writeString(figures, """
            {"rows": [{"name": "answer", "servers": "0.00", "max": "448"}]}
            """);
        Files.writeString(root.resolve("challenges/1.java"), "// the greatest\n    static final int MAX = 7;\n");
        var broken = assertThrows(BrokenBook.class, () -> Numbers.of(root, Path.of("challenges/1.adoc")));
        assertEquals(
                List.of("challenges/1.java:2: {answer-max} is measured, and this constant would take its place: give it"
                        + " another name"),
                broken.problems());
    }

    /** Those of one stage stand for the rest, which take minutes. */
    @Test
    void figuresAreMeasuredAgainToTheSame() throws IOException {
        var kept = Json.MAPPER.readTree(Files.readString(Path.of("docs/measured/stages/3c.json")));
        var files = kept.get("rows")
                .valueStream()
                .map(row -> row.get("file").stringValue())
                .toList();
        var words = new ArrayList<>(List.of("check"));
        words.addAll(files);
        var seeds = kept.get("command").stringValue().replaceFirst(".* --seeds ", "");
        var results = folder.resolve("results.json");
        words.addAll(List.of("--seeds", seeds, "--no-story", "--json", results.toString()));
        Check.run(words.toArray(String[]::new));
        var runs = Json.MAPPER.readTree(Files.readString(results)).get("runs");
        for (int i = 0; i < files.size(); i++)
            assertEquals(
                    kept.get("rows").get(i),
                    Json.MAPPER.valueToTree(
                            Figures.row(runs.get(i), files.get(i), Files.readString(Path.of(files.get(i))))),
                    "./jbang book --measure 3c measures it");
    }
}
