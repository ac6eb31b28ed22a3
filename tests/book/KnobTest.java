package book;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import node.Json;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import score.TunedNode;
import site.Book;
import site.BrokenBook;
import site.Knob;
import site.KnobCommand;
import site.Leadership;
import site.RecordedRun;
import site.RecordedRun.Fault;
import site.RecordedRun.Message;
import testing.FullRun;
import testing.Matrix;
import tools.jackson.databind.node.ObjectNode;

/** A knob's table has the runs that its chapter declares, and its command repeats them. */
class KnobTest {
    private static final Path ROOT = Path.of("").toAbsolutePath();

    static List<Named<Knob>> knobs() throws IOException {
        return Knob.all(ROOT).stream().map(knob -> Named.of(knob.stage(), knob)).toList();
    }

    /** Returns the cells of the table without their markup, headings first. */
    private static List<List<String>> rows(Knob knob) throws IOException {
        return knob.result()
                .shown(ROOT)
                .orElseThrow()
                .lines()
                .filter(line -> line.matches("\\|\\w.*"))
                .map(line -> List.of(line.substring(1).replaceAll("[*_]", "").split(" +\\|")))
                .toList();
    }

    private static String refresh(Knob knob) {
        return "run ./jbang book --knob " + knob.stage();
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("knobs")
    void theTableHasTheDeclaredRunsAndMarksTheSolution(Knob knob) throws IOException {
        var declared = new ArrayList<List<String>>();
        for (Knob.Design design : knob.designs()) {
            knob.values().forEach(millis -> declared.add(List.of(design.name(), millis.toString())));
        }
        assertEquals(
                declared,
                rows(knob).stream().skip(1).map(row -> row.subList(0, 2)).toList(),
                refresh(knob));
        String table = knob.result().shown(ROOT).orElseThrow();
        assertTrue(table.contains("with " + String.join(" ", knob.options()) + "\n"), refresh(knob));
        Knob.Design solution = knob.designs().getFirst();
        int solutionMillis =
                solution.duration(new TunedNode(solution.file())).value().intValue();
        assertTrue(table.contains("|*" + solutionMillis + "* "), refresh(knob));
    }

    static List<Named<Knob>> knobsToRepeat() throws IOException {
        return Matrix.named(knobs(), "3e");
    }

    /** The longest interval sends the fewest messages, so it is the cheapest to repeat. */
    @Tag("long")
    @ParameterizedTest(name = "{0}")
    @MethodSource("knobsToRepeat")
    void theCommandRepeatsTheLastRowOfEachDesign(Knob knob) throws IOException {
        List<List<String>> rows = rows(knob);
        for (int design = 1; design <= knob.designs().size(); design++) {
            List<String> row = rows.get(design * knob.values().size());
            var expected = new ArrayList<String>();
            expected.add("measured: %s, set to %s ms"
                    .formatted(knob.designs().get(design - 1).location(), row.get(1)));
            for (int column = 2; column < row.size(); column++) {
                if (!row.get(column).isEmpty()) {
                    expected.add(rows.getFirst().get(column) + ": " + row.get(column));
                }
            }
            var out = new StringWriter();
            new KnobCommand(ROOT, MeasuredTest.IN_THIS_JVM, new PrintWriter(out), knob.stage()).run(row.subList(0, 2));
            assertEquals(expected, out.toString().lines().toList(), refresh(knob));
        }
    }

    @FullRun
    @ParameterizedTest(name = "{0}")
    @MethodSource("knobs")
    void everyDesignHasItsDuration(Knob knob) throws IOException {
        for (Knob.Design design : knob.designs()) {
            assertTrue(design.duration(new TunedNode(design.file())).value().signum() > 0, design::location);
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        1                   | 1 has no knob; choose one of 3d,
        3d star             | name a design and a value
        3d ring 100         | 3d has no design ring; choose one of star,
        3d star 0           | the batch interval is 0; give a whole number
        3d star 1s          | the batch interval is 1s;
        3d star 99999999999 | the batch interval is 99999999999;
        3d star 100 --open  | --knob takes no other option
        """)
    void aWrongCommandIsRefused(String arguments, String message) {
        var err = new StringWriter();
        int exitCode = Book.commandLine().setErr(new PrintWriter(err)).execute(("book --knob " + arguments).split(" "));
        assertEquals(64, exitCode);
        assertTrue(err.toString().startsWith(message), err::toString);
    }

    @Test
    void anIncompleteDeclarationIsReported(@TempDir Path folder) throws IOException {
        Path root = SmallBook.in(folder, ":knob: interval: 10 20");
        BrokenBook broken = assertThrows(
                BrokenBook.class, () -> Knob.of(root, BookTest.chapters().getFirst()));
        assertTrue(broken.problems().getFirst().contains(":knob-options:"));
    }

    @Test
    void aMissingDurationIsReported() {
        var design = new Knob.Design("star", "RENAMED", Path.of("challenges/3d.java"));
        BrokenBook broken = assertThrows(BrokenBook.class, () -> design.duration(new TunedNode(design.file())));
        assertTrue(broken.problems().getFirst().contains("RENAMED"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"{'n0': ['n1', 'n2'], 'n1': ['n0'], 'n2': ['n0']}", "{'n1': ['n0'], 'n0': ['n2']}"})
    void aLeaderCountsUntilItIsCutOffOrDeposed(String cuts) {
        var run = new RecordedRun(
                List.of(
                        sent(100, "n0", "n1", "request_vote", 1),
                        sent(120, "n0", "n2", "heartbeat", 1),
                        sent(700, "n1", "n2", "request_vote", 2),
                        sent(720, "n1", "n2", "heartbeat", 2),
                        sent(890, "n0", "n1", "request_vote", 7),
                        sent(905, "n1", "n0", "request_vote_reply", 7)),
                List.of(new Fault("", "partition", Json.MAPPER.readTree(cuts.replace('\'', '"')), 500, 800)));
        Leadership leadership = Leadership.in(run).orElseThrow();
        assertEquals(120 + (720 - 500) + (905 - 900), leadership.leaderlessMillis());
        assertEquals(2, leadership.leadersElected());
    }

    private static Message sent(double time, String from, String to, String type, int term) {
        ObjectNode body = Json.MAPPER.valueToTree(Map.of("type", type, "term", term));
        return new Message(0, from, to, body, -1, time, time + 10, RecordedRun.Fate.DELIVERED);
    }
}
