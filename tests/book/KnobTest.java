package book;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import site.Book;
import site.BrokenBook;
import site.Course;
import site.Knob;
import site.Leadership;
import site.Transcript;
import site.TunedNode;

/** A knob's table has the runs that its chapter declares, and its command repeats them. */
class KnobTest {
    private static final Path ROOT = Path.of("").toAbsolutePath();

    static List<Named<Knob>> knobs() throws IOException {
        var knobs = new ArrayList<Named<Knob>>();
        for (Course.Entry page : Course.written(ROOT)) {
            Knob.of(ROOT, page).ifPresent(knob -> knobs.add(Named.of(knob.stage(), knob)));
        }
        return knobs;
    }

    /** Returns the cells of the table without their markup, headings first. */
    private static List<List<String>> rows(Knob knob) throws IOException {
        return Files.readAllLines(knob.table()).stream()
                .filter(line -> line.matches("\\|\\w.*"))
                .map(line -> List.of(line.substring(1).replaceAll("[*_]", "").split(" \\|")))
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
        String table = Files.readString(knob.table());
        assertTrue(table.contains("with " + String.join(" ", knob.options()) + "\n"), refresh(knob));
        int solutionMillis = new TunedNode(ROOT, knob.designs().getFirst()).originalMillis();
        assertTrue(table.contains("|*" + solutionMillis + "* "), refresh(knob));
    }

    /** The longest interval sends the fewest messages, so it is the cheapest to repeat. */
    @Tag("long")
    @ParameterizedTest(name = "{0}")
    @MethodSource("knobs")
    void theCommandRepeatsTheLastRowOfEachDesign(Knob knob) throws IOException {
        List<List<String>> rows = rows(knob);
        for (int design = 1; design <= knob.designs().size(); design++) {
            List<String> row = rows.get(design * knob.values().size());
            var expected = new ArrayList<String>();
            for (int column = 2; column < row.size(); column++) {
                if (!row.get(column).isEmpty()) {
                    expected.add(rows.getFirst().get(column) + ": " + row.get(column));
                }
            }
            var out = new StringWriter();
            Book.commandLine()
                    .setOut(new PrintWriter(out))
                    .execute("book", "--knob", knob.stage(), row.get(0), row.get(1));
            assertEquals(expected, out.toString().lines().skip(1).toList(), refresh(knob));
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
        BrokenBook broken = assertThrows(BrokenBook.class, () -> new TunedNode(ROOT, design));
        assertTrue(broken.problems().getFirst().contains("RENAMED"));
    }

    @ParameterizedTest
    @CsvSource({"n0 | n1 n2", "'n0 cannot reach n1, n2 cannot reach n0'"})
    void aLeaderCountsUntilItIsCutOffOrDeposed(String partition) {
        String trace = """
            100.000000 ms  n0 task 1: currentTerm: 0 → 1 (8a.java:1)
            110.000000 ms  n1 task 2: currentTerm: 0 → 1 (8a.java:1)
            110.000000 ms  n2 task 3: currentTerm: 0 → 1 (8a.java:1)
            120.000000 ms  #1 n0 -> n1 heartbeat 1 is sent
            500.000000 ms  begins: partition: %1$s
            700.000000 ms  n1 task 4: currentTerm: 1 → 2 (8a.java:1)
            710.000000 ms  n2 task 5: currentTerm: 1 → 2 (8a.java:1)
            720.000000 ms  #2 n1 -> n2 heartbeat 2 is sent
            800.000000 ms  ends: partition: %1$s
            900.000000 ms  n1 task 6: currentTerm: 2 → 7 (8a.java:1)
            905.000000 ms  #3 c0 -> n0 status is sent
            """.formatted(partition);
        Leadership leadership =
                Leadership.in(Transcript.of(trace.lines().toList())).orElseThrow();
        assertEquals(120 + (720 - 500) + (905 - 900), leadership.leaderlessMillis());
        assertEquals(2, leadership.leadersElected());
    }
}
