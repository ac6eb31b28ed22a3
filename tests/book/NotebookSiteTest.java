package book;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jsoup.Jsoup;
import org.jsoup.nodes.Document;
import org.junit.jupiter.api.Test;
import site.BrokenBook;
import site.NotebookSite;

class NotebookSiteTest extends WithPress {
    private static final String ODD_NAME = "<b>it's #1 + 100%";

    private static final String SCORES = """
        {"version": 1, "stages": [{"rows": [
          {"name": "3d", "verdict": "pass", "cost": {"server_msgs_per_op": {"mean": 2}, "stable_latency_ms": {"p50": 210}}},
          {"name": "NAME", "verdict": "pass", "origin": {"file": "versions/3d/it's #1 + 100%/Stage3d.java"},
           "cost": {"server_msgs_per_op": {"mean": 9}, "stable_latency_ms": {"p50": 180}}}]}]}
        """.replace("NAME", ODD_NAME);

    private static final String SWEEPS = """
        {"version": 1, "sweeps": [{"dimension": "INTERVAL", "constant": {"unit": "ms", "limits": {"max_millis": 600}},
          "rows": [
            {"value": 0, "verdict": "pass", "cost": {"server_msgs_per_op": {"mean": 9}, "stable_latency_ms": {"max": 200}}},
            {"value": 800, "verdict": "fail", "cost": {"server_msgs_per_op": {"mean": 1}, "stable_latency_ms": {"max": 900}}}]}]}
        """;

    private final List<String> warnings = new ArrayList<>();

    private Path workspace() {
        return folder.resolve("my workshop");
    }

    private void write(String path, String text) throws IOException {
        Path file = workspace().resolve(path);
        Files.createDirectories(file.getParent());
        Files.writeString(file, text);
    }

    private Map<String, byte[]> build() throws IOException {
        return new NotebookSite(ROOT, workspace(), press, warnings::add).build();
    }

    private static Document page(Map<String, byte[]> site, String name) {
        return Jsoup.parse(new String(site.get(name), StandardCharsets.UTF_8));
    }

    @Test
    void showsProsePlotsAndCodeWithNamesAsText() throws IOException {
        write("README.adoc", "= Mine\n\nlink:notebook/3d.adoc[3d]\n");
        write(
                "notebook/3d.adoc",
                "\uFEFF= 3d: Star\r\n\r\nA {hub}.\r\n\r\n// score:plot trade-offs\r\n\r\n// score:plot sweep 0\r\n");
        write("notebook/measured/3d.json", SCORES);
        write("notebook/measured/3d-sweeps.json", SWEEPS);
        write("versions/3d/it's #1 + 100%/Stage3d.java", "//SOURCES Outbox.java\n");
        write("versions/3d/it's #1 + 100%/Outbox.java", "class Outbox<T> {}\n");

        Map<String, byte[]> site = build();

        Document page = page(site, "3d.html");
        assertEquals(List.of(), warnings);
        assertEquals(
                "3d.html", page(site, "index.html").expectFirst("article a").attr("href"));
        assertEquals("A {hub}.", page.expectFirst("article p").text());
        assertEquals(3, page.select("svg.plot").size());
        assertTrue(page.select("svg text").eachText().containsAll(List.of("reference", ODD_NAME, "max limit")));
        assertTrue(page.select("article b").isEmpty());
        String helper = page.expectFirst("article a:contains(Outbox.java)").attr("href");
        assertTrue(page(site, helper).text().contains("class Outbox<T> {}"));
        assertTrue(site.keySet().stream().allMatch(name -> name.matches("[\\w.-]+")), site.keySet()::toString);
    }

    @Test
    void aChangeIsAlignedAsAFigureAndStaysOnOneLine() throws IOException {
        write("notebook/3d.adoc", """
            = 3d

            [options="header"]
            |===
            |Version |Verdict |Messages |Availability |Latency
            |batched |pass |5.74 |100.0 |232
            |(change) | |-76 % |about the same |+30 %
            |===

            * Better: -76 %
            """);

        Document page = page(build(), "3d.html");

        assertEquals(
                List.of("Messages", "Availability", "Latency"),
                page.select("th.figures").eachText());
        assertEquals("Better: -76\u00a0%", page.expectFirst("article li > p").wholeText());
    }

    @Test
    void showsNoSolutionAndNoRawHtml() throws IOException {
        String solution = "class TheSolution {}";
        Path outside = Files.writeString(folder.resolve("3d.java"), solution);
        write("given/ElectionNode.java", solution);
        write("versions/8b/first/given/ElectionNode.java", solution);
        write("notebook/3d.adoc", """
            = 3d

            include::../../3d.java[]

            include::../given/ElectionNode.java[]

            link:../versions/8b/first/given/ElectionNode.java[kept] and link:../Linked.java[linked]

            image::../../3d.java[opts=inline,format=svg]

            +++<script>run()</script><i onclick="run()">text</i>+++ link:javascript:run()[script]
            """);
        Files.createSymbolicLink(workspace().resolve("Linked.java"), outside);

        Map<String, byte[]> site = build();

        site.forEach(
                (name, bytes) -> assertFalse(new String(bytes, StandardCharsets.UTF_8).contains("TheSolution"), name));
        assertEquals(
                "",
                page(site, "3d.html")
                        .select("article :is(script, [onclick], a, img)")
                        .outerHtml());
        assertEquals(6, warnings.size(), warnings::toString);
    }

    @Test
    void untitledPageAndMarkdownReadmeStillGiveASite() throws IOException {
        write("README.md", "# Mine\n");
        write("notebook/index.adoc", "Some thoughts.\n");
        write("notebook/3d.adoc", "= 3d: Star\n");

        Map<String, byte[]> site = build();

        assertEquals(
                List.of("3d: Star", "index"),
                page(site, "index.html").select("article a").eachText());
        assertTrue(warnings.getFirst().contains("no title"), warnings::toString);
    }

    @Test
    void measurementsOfANewerCourseAreRefused() throws IOException {
        write("notebook/3d.adoc", "= 3d\n");
        write("notebook/measured/3d.json", "{\"version\": 2}");

        BrokenBook refusal = assertThrows(BrokenBook.class, this::build);

        assertTrue(refusal.problems().getFirst().contains("Update the course"), refusal.problems()::toString);
    }
}
