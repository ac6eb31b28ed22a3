package book;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static testing.Texts.assertContains;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import node.Json;
import org.jsoup.Jsoup;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import site.BrokenBook;
import site.Course;
import site.Figure;
import site.Growth;
import site.Losses;
import site.Offsets;
import site.OverTime;
import site.Pictures;
import site.Plot;
import site.Reads;
import site.RecordedRun.Fault;
import site.Score;
import site.Survival;
import site.Waits;
import tools.jackson.databind.JsonNode;

/** Plots show what was measured. */
class PlotTest {
    private static final List<Score> ROWS = List.of(
            timed("answer", "pass", 200, 1.2),
            timed("mesh", "pass", 75, 24),
            timed("tree", "pass", 300, 23),
            timed("slow", "pass", 800, 0.5),
            timed("wrong", "fail", 60, 0.1),
            new Score("silent", "pass", "", Map.of(Figure.SERVERS, 1.0), List.of()));

    private static Score timed(String name, String verdict, double medianMillis, double messages) {
        return new Score(name, verdict, "", Map.of(Figure.P50, medianMillis, Figure.SERVERS, messages), List.of());
    }

    private static Score failingUnder(String name, String verdict, String... faults) {
        return new Score(name, verdict, "", Map.of(), List.of(faults));
    }

    /** The answer beats "tree" in both, and what is wrong beats nobody. */
    @Test
    void theFrontIsOfRightAnswersThatNobodyBeats() {
        var plot = Jsoup.parse(new Plot("3d", ROWS).front());
        var front = plot.selectFirst("path[stroke*=link]").attr("d");
        var onFront = plot.select("circle").stream()
                .filter(point -> front.contains(point.attr("cx") + " " + point.attr("cy")))
                .map(point -> point.nextElementSibling().text())
                .toList();
        assertEquals(List.of("mesh", "slow", "solution"), onFront);
    }

    @Test
    void zeroOnALogarithmicAxisIsMarked() {
        var rows = List.of(timed("answer", "pass", 150, 0.03), timed("silent", "fail", 100, 0));
        var names = Jsoup.parse(new Plot("6c", rows).front()).select("circle + text");
        assertEquals(List.of("silent (0 messages, off the scale)", "solution"), names.eachText());
    }

    /** "hidden" lies where the answer does. */
    @Test
    void nothingCoversTheAnswer() {
        var rows = List.of(timed("answer", "pass", 152, 0.03), timed("hidden", "fail", 151, 0.03));
        var points = Jsoup.parse(new Plot("5c", rows).front()).select("circle");
        assertEquals("solution", points.last().nextElementSibling().text());
    }

    /** Of three in a row the one in the middle has no room beside it. */
    @Test
    void aNameIsBesideItsPointOrHasALineToIt() {
        var rows = List.of(
                timed("left", "pass", 198, 1.2),
                timed("middle", "pass", 208, 1.2),
                timed("answer", "pass", 225, 1.2),
                timed("far", "pass", 2000, 20));
        var joined = new ArrayList<String>();
        for (var point : Jsoup.parse(new Plot("3d", rows).front()).select("circle")) {
            var name = point.nextElementSibling();
            double middle = Double.parseDouble(name.attr("y")) - 4;
            if (Math.abs(middle - Double.parseDouble(point.attr("cy"))) < 7) continue;
            assertEquals(point.attr("cx"), point.previousElementSibling().attr("x1"), name::text);
            joined.add(name.text());
        }
        assertEquals(List.of("middle"), joined);
    }

    /** Eight that cost the same, and less than all others, have room above them only. */
    @Test
    void noNameIsBelowTheAxis() {
        var rows = Stream.concat(
                        IntStream.range(0, 8).mapToObj(i -> timed("low" + i, "pass", 200, 0.1)),
                        Stream.of(timed("answer", "pass", 2000, 20)))
                .toList();
        var plot = Jsoup.parse(new Plot("3d", rows).front());
        double axis = plot.select("line").stream()
                .mapToDouble(line -> Double.parseDouble(line.attr("y1")))
                .max()
                .orElseThrow();
        var names = plot.select("circle + text");
        assertEquals(9, names.size());
        for (var name : names) assertTrue(Double.parseDouble(name.attr("y")) - 4 <= axis, name::toString);
    }

    /** "wrong" does not pass without faults either, and "loss" breaks none of the others. */
    @Test
    void aRingIsAFaultUnderWhichAnAnswerFails() {
        var rows = List.of(
                failingUnder("answer", "pass"),
                failingUnder("counter", "pass", "crash"),
                failingUnder("clock", "pass", "clock"),
                failingUnder("wrong", "fail", "clock", "crash", "loss"));
        var picture = Jsoup.parse(new Survival("2", rows).svg());
        assertEquals(2, picture.select("circle[fill*=fault]").size());
        assertEquals(
                4,
                picture.select("circle:not([fill*=fault]):not([r=0.00], [r=0.0], [r=0])")
                        .size());
        assertTrue(picture.text().contains("clock crash"), picture::text);
        assertTrue(!picture.text().contains("loss"), picture::text);
    }

    /** Cuts that have all nodes on one side are none. */
    @Test
    void answersOfEachSecondAreCountedAndCutsShaded() {
        var cuts = List.of(
                new Fault("", "partition", Json.MAPPER.valueToTree(Map.of("n0", List.of("n1"))), 1000, 2500),
                new Fault("", "partition", Json.MAPPER.valueToTree(Map.of("n0", List.of())), 5000, 6000));
        var overTime = new OverTime("5b", cuts);
        var history = """
            [{"time": 100, "type": "invoke"}, {"time": 200, "type": "ok"}, {"time": 900000000, "type": "ok"},
             {"time": 2400000000, "type": "ok"}, {"time": 2600000000, "type": "fail"}, {"time": 30000000000, "type": "ok"}]\
            """;
        overTime.add("5b", List.copyOf(Json.MAPPER.readTree(history).values()));
        assertContains(
                overTime.table(), "\n|1 |connected |2\n|2 |partitioned |0\n|3 |partitioned |1\n|4 |connected |0\n");
        var picture = Jsoup.parse(overTime.svg());
        assertEquals(1, picture.select("rect[fill*=fault]").size());
        assertEquals(20, picture.selectFirst("path[stroke*=link]").attr("d").split("L").length - 1);
    }

    private static List<JsonNode> history(String operations) {
        return List.copyOf(Json.MAPPER.readTree(operations).values());
    }

    @Test
    void aWaitIsFromARequestToItsAnswer() {
        var history = history("""
            [{"time": 0, "process": 1, "type": "invoke"}, {"time": 1000000, "process": 2, "type": "invoke"},
             {"time": 4000000, "process": 2, "type": "ok"}, {"time": 9000000, "process": 1, "type": "ok"}]\
            """);
        var waits = new Waits(Map.of("1", history));
        assertContains(waits.table(), "\n|50 |3\n|75 |9\n");
        assertEquals(
                List.of("1: median", "p95", "max"),
                Jsoup.parse(waits.svg()).select("text[fill*=link]").eachText());
    }

    /** The first reader has read one value before, and the second one none. */
    @Test
    void aReadCarriesWhatTheReaderHasAndWhatItHasNot() {
        var history = history("""
            [{"time": 1, "process": 1, "type": "ok", "f": "broadcast", "value": 7},
             {"time": 2, "process": 1, "type": "ok", "f": "read", "value": [7]},
             {"time": 3, "process": 1, "type": "ok", "f": "broadcast", "value": 8},
             {"time": 1100000000, "process": 1, "type": "ok", "f": "read", "value": [7, 8]},
             {"time": 1200000000, "process": 2, "type": "ok", "f": "read", "value": [7, 8]},
             {"time": 3000000000, "process": 1, "type": "invoke", "f": "broadcast", "value": 9}]\
            """);
        var reads = new Reads(history).table();
        assertTrue(reads.endsWith("|0 |0 |0 |0\n|1 |2 |1 |1\n|2 |2 |5 |4\n|===\n"), reads);
    }

    @Test
    void aReaderGoesOnAfterWhatItWasGiven() {
        var history = history("""
            [{"time": 1, "process": 1, "type": "ok", "f": "send", "value": [["send", "0", [0, 71]]]},
             {"time": 2, "process": 1, "type": "ok", "f": "send", "value": [["send", "0", [1, 72]]]},
             {"time": 3, "process": 2, "type": "ok", "f": "assign", "value": ["0"]},
             {"time": 1100000000, "process": 2, "type": "ok", "f": "poll", "value": [["poll", {"0": [[0, 71], [1, 72]]}]]},
             {"time": 2100000000, "process": 1, "type": "ok", "f": "send", "value": [["send", "0", [2, 73]]]}]\
            """);
        var offsets = new Offsets(history, 10).table();
        assertContains(offsets, "|second |the log |consumer 1\n\n|1 |2 |\n|2 |2 |2\n|3 |3 |2\n");
    }

    @Test
    void aNodeThatLosesUpdatesStandsOut() {
        var losses = new Losses(
                List.of("wrong", "right"),
                List.of(new Losses.Row(25, List.of(1.04, 0.0)), new Losses.Row(50, List.of(2.5, 0.0))));
        assertTrue(losses.table().endsWith("|25 |1.0 |0.0\n|50 |2.5 |0.0\n|===\n"), losses.table());
        var picture = Jsoup.parse(losses.svg());
        assertEquals(List.of("wrong"), picture.select("text[fill*=fault]").eachText());
        assertEquals(List.of("right"), picture.select("text[fill*=link]").eachText());
    }

    @Test
    void growthHasALineForEachSolutionAndOneForTheBound() {
        var rows = """
            [{"value": 5, "verdict": "pass", "problem": "", "bound_per_op": 0.1,
              "cost": {"server_msgs_per_op": {"mean": 0.5}, "stable_latency_ms": {"max": 440}}},
             {"value": 50, "verdict": "fail", "problem": "too slow", "bound_per_op": 0.8,
              "cost": {"server_msgs_per_op": {"mean": 4}, "stable_latency_ms": {"max": 700}}}]\
            """;
        var growth = new Growth(Json.MAPPER.readTree("""
            {"sweeps": [{"answer": "3d", "dimension": "nodes", "rows": %1$s},
                        {"answer": "3d-other", "dimension": "nodes", "rows": %1$s}]}\
            """.formatted(rows)));
        assertEquals(
                List.of("3d", "3d-other", "lower bound"),
                Jsoup.parse(growth.svg()).select("circle + text").eachText());
        assertContains(growth.table(), "\n|3d-other |50 |fail (too slow) |4.00 |700\n");
    }

    @Test
    void aTableHasTheRowsThatItsChapterCompares(@TempDir Path folder) throws IOException {
        var root = SmallBook.in(folder, ":compare: two-words\ninclude::../docs/measured/stages/1.adoc[]");
        SmallBook.addScores(root);
        var drawn = new Pictures(root).drawn(BookTest.chapters().getFirst());
        var table = drawn.get(Path.of("docs/measured/stages/1.adoc"));
        assertEquals(1, drawn.size(), "the chapter shows no plot");
        assertEquals("""
            |===
            |design |verdict |server messages per operation |max latency (ms) |succeeded (%) |lines of code

            |*This chapter's solution* +
            `1.java`
            |pass
            |1.23
            |448
            |99.5
            |10

            |A short label +
            `1-two-words.java`
            |fail (_lost_)
            |0.029
            |600
            |100.0
            |20
            |===
            """, table.substring(table.indexOf("|===")));
    }

    @Test
    void comparingAVariantWithoutAScoreIsAnError(@TempDir Path folder) throws IOException {
        var root = SmallBook.in(folder, ":compare: typo");
        SmallBook.addScores(root);
        var chapter = BookTest.chapters().getFirst();
        var broken = assertThrows(BrokenBook.class, () -> new Pictures(root).drawn(chapter));
        assertTrue(broken.getMessage().contains(":compare: lists typo, which has no score"), broken::getMessage);
    }

    static List<Course.Entry> pages() {
        return Course.written(Path.of(""));
    }

    /** The histories of the lattice are judged by the checker's own tests; here the picture is that of its table. */
    @ParameterizedTest(name = "{0}")
    @MethodSource("pages")
    void aPictureIsThatOfItsData(Course.Entry page) throws IOException {
        for (var drawn : new Pictures(Path.of("")).drawn(page).entrySet())
            assertEquals(
                    drawn.getValue().strip(),
                    Files.readString(drawn.getKey())
                            .replaceFirst("(?s)<style>.*</style>\n", "")
                            .strip(),
                    "run ./jbang book --redraw");
    }

    @Test
    void everyPictureHasTheStyleOfTheTheme() throws IOException {
        var style = Files.readString(Path.of("docs/theme/pictures.css"));
        try (var files = Files.walk(Path.of("docs"))) {
            for (var picture :
                    files.filter(file -> file.toString().endsWith(".svg")).toList())
                assertTrue(Files.readString(picture).contains(style), picture + ": run ./jbang book --redraw");
        }
    }

    @Test
    void allThatHaveALatencyAreDrawnAndNamed() {
        var plot = Jsoup.parse(new Plot("3d", ROWS).front());
        assertEquals(5, plot.select("circle").size());
        assertEquals(List.of("wrong"), plot.select("text[fill*=fault]").eachText());
        assertEquals(List.of("solution"), plot.select("text[fill*=link]").eachText());
    }
}
