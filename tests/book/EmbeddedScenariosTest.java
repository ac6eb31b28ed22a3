package book;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static testing.Texts.assertContains;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.io.Writer;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.Map;
import org.jsoup.Jsoup;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import site.BrokenBook;
import site.Course;
import site.Measurement;
import site.Site;
import tools.jackson.databind.json.JsonMapper;

/** Builds a small book, in which a shell script stands in for the recorder. */
class EmbeddedScenariosTest extends WithPress {
    private static final String VIEW = "shared/bench/report/html/page";
    private static final String PARAGRAPH = "[.scenario]\nSee link:../docs/scenarios/Echo.java[].";

    @TempDir
    private Path root;

    @BeforeEach
    void createBook() throws IOException {
        SmallBook.in(root, PARAGRAPH);
        for (String folder : List.of("docs/scenarios", VIEW)) {
            Files.createDirectories(root.resolve(folder));
        }
        try (DirectoryStream<Path> files = Files.newDirectoryStream(ROOT.resolve(VIEW))) {
            for (Path file : files) {
                Files.copy(file, root.resolve(VIEW).resolve(file.getFileName()), StandardCopyOption.REPLACE_EXISTING);
            }
        }
        for (String file : List.of(
                "scenario.js", "scenario.css", "puzzle-graph.js", "puzzle.js", "puzzle.css", "slide-player.css")) {
            Files.createFile(root.resolve("docs/theme", file));
        }
        Files.writeString(root.resolve("docs/scenarios/Echo.java"), "class Echo {}");
    }

    private void useRecorder(String command) throws IOException {
        Path launcher = Files.writeString(root.resolve("jbang"), "#!/bin/sh\n" + command + "\n");
        assertTrue(launcher.toFile().setExecutable(true));
    }

    private void willRecord(String scenario, String text) throws IOException {
        String node = JsonMapper.shared().writeValueAsString(Files.readString(root.resolve("challenges/1.java")));
        Files.writeString(root.resolve("output.json"), """
            {"index": {"inputs": {}, "data": {"names": ["scenarios/%1$s", "scenarios/Unchanged"]}},
             "scenarios/Unchanged": {"inputs": {}, "data": ""},
             "scenarios/%1$s": {"inputs": {"challenges/1.java": %2$s}, "data": "%3$s"}}
            """.formatted(scenario, node, text));
        useRecorder("cp output.json \"$3\"; shift 3; echo \"$@\" > requested.txt");
    }

    private String embedded() throws IOException {
        Map<String, byte[]> files = new Site(root, press).build();
        assertFalse(new String(files.get("index.html"), UTF_8).contains("scenario.js"));
        String json = Jsoup.parse(new String(files.get("1.html"), UTF_8))
                .expectFirst("script.recording")
                .data();
        return JsonMapper.shared().readValue(json, String.class);
    }

    @Test
    void recordsAgainOnlyWhatHasChangedOrIsDamaged() throws Exception {
        SmallBook.addScores(root);
        willRecord("Echo", "first");
        List<Course.Entry> frontPage = Course.written(root).subList(0, 1);
        new Measurement(root, new PrintWriter(Writer.nullWriter())).run(frontPage, Measurement.Scope.SIMULATED);
        Path storedFile = root.resolve("docs/measured/recordings/scenarios/Echo.json");
        String stored = Files.readString(storedFile);

        useRecorder("exit 1");
        Path node = root.resolve("challenges/1.java");
        Files.writeString(node, "\uFEFF" + Files.readString(node).replace("\n", "\r\n"));
        Files.writeString(root.resolve("challenges/1.adoc"), "= Reworded\n\n" + PARAGRAPH);
        Files.writeString(root.resolve("shared/Other.java"), "int changed;");
        assertEquals("first", embedded());

        Files.writeString(node, "int changed;");
        willRecord("Echo", "second");
        assertEquals("second", embedded());
        assertEquals("scenarios/Echo\n", Files.readString(root.resolve("requested.txt")));
        assertEquals(stored, Files.readString(storedFile));
        var redrawn = new StringWriter();
        new Measurement(root, new PrintWriter(redrawn)).run(frontPage, Measurement.Scope.NOTHING);
        assertContains(redrawn.toString(), "Echo.json is stale", "./jbang book --measure index");

        willRecord("Echo", "third");
        assertEquals("second", embedded());
        Files.writeString(root.resolve("build/recordings/scenarios/Echo.json"), "{\"ver");
        assertEquals("third", embedded());
    }

    @Test
    void markupInARecordingStaysText() throws IOException {
        willRecord("Echo", "</script><b>");
        assertEquals("</script><b>", embedded());
    }

    @Test
    void aBrokenScenarioBreaksTheBook() throws IOException {
        useRecorder("echo 'Echo.java:7: false caption'; exit 1");
        List<String> problems = assertThrows(BrokenBook.class, this::embedded).problems();
        assertEquals("Echo.java:7: false caption", problems.getLast().strip());
    }

    @Test
    void anUnlistedScenarioIsReportedWithItsLine() throws IOException {
        willRecord("Other", "text");
        String problem =
                assertThrows(BrokenBook.class, this::embedded).problems().getFirst();
        assertTrue(problem.startsWith("challenges/1.adoc:3: this paragraph must link to a scenario"), problem);
    }
}
