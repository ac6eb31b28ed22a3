package bench.report.html;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import bench.process.ShellNode;
import bench.support.ExitCodes;
import cli.Check;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import node.Json;
import org.jsoup.Jsoup;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/** Which run {@code check --report} shows, and what the page's data holds. {@code test-book} tests the page itself. */
class ReportOptionTest {
    private static final String FLOOD_ONCE = "challenges/variants/3c-flood-once.java";
    private static final String MARKUP = "</script><!--<script><img id=injected";

    @TempDir
    private Path folder;

    private Path page() {
        return folder.resolve("my report.html");
    }

    private JsonNode report(int exitCode, String... arguments) throws IOException {
        var words = new ArrayList<>(List.of("check", "--report", page().toString()));
        words.addAll(List.of(arguments));
        Check check = Check.run(words.toArray(String[]::new));
        assertEquals(exitCode, check.exit(), check::toString);
        assertTrue(check.out().contains("report: " + page()), check::toString);
        return Json.MAPPER.readTree(ReportPage.dataIn(Files.readString(page())));
    }

    private static boolean hasText(JsonNode data, String part) {
        return data.get("texts").valueStream().anyMatch(text -> text.asString().contains(part));
    }

    @Test
    void aPassingRunIsShownWholeAndWhatTheNodeWroteStaysText() throws IOException {
        Path json = folder.resolve("result.json");
        JsonNode data = report(
                ExitCodes.PASS,
                "tests/bench/report/nodes/3b-markup.java",
                "--seed=1",
                "--time-limit=2",
                "--json=" + json);

        JsonNode result = Json.MAPPER.readTree(json).at("/runs/0");
        assertEquals("pass", data.get("verdict").asString());
        assertEquals(result.get("ops").asInt(), data.get("operations").size());
        assertEquals(
                Math.round(result.at("/msgs_per_op/all").asDouble()
                        * result.get("ops").asInt()),
                data.get("messages").size());
        assertTrue(hasText(data, MARKUP) && hasText(data, "9007199254740993"));

        var html = Jsoup.parse(page());
        assertEquals(2, html.select("script").size());
        assertEquals(List.of(), html.select("img, [src], [href]:not([href^=data:])"));
    }

    @Tag("long")
    @Test
    void aFailureShowsTheShrunkRunOrWithoutAnExplanationTheWholeRun() throws IOException {
        JsonNode shrunk = report(ExitCodes.FAIL, FLOOD_ONCE, "--seed=1");
        assertTrue(shrunk.at("/notes/0").asString().contains("shrunk to 2 nodes"), shrunk.get("notes")::toString);
        assertFalse(shrunk.at("/explanation/culprits").isEmpty());
        for (JsonNode moment : shrunk.at("/explanation/timeline")) {
            boolean isMarked = !moment.get("what").asString().contains("partition");
            assertEquals(isMarked, moment.get("event").asInt() != RunData.NONE, moment::toString);
        }

        JsonNode whole = report(ExitCodes.FAIL, FLOOD_ONCE, "--seed=1", "--no-story");
        assertTrue(whole.get("explanation").isNull());
        assertEquals("lost", whole.at("/anomalies/0/type").asString());
        assertTrue(whole.get("messages").size() > 10 * shrunk.get("messages").size());
    }

    @Tag("long")
    @Test
    void aSearchShowsTheFailureThatItFound() throws IOException {
        JsonNode data = report(ExitCodes.FAIL, "tests/gallery/nodes/1-one-field.java", "--search", "--no-story");
        assertEquals("fail", data.get("verdict").asString());
        assertTrue(data.get("replay").asString().contains("--schedule"), data.get("replay")::toString);
        assertTrue(data.get("notes").isEmpty(), data.get("notes")::toString);
    }

    @Tag("long")
    @Test
    @DisabledOnOs(OS.WINDOWS)
    void processesShowTheirMessagesAndLogs() throws IOException {
        Path node = ShellNode.wrongEcho(folder, "echo '" + MARKUP + "' >&2");
        Path store = folder.resolve("store");
        JsonNode data = report(ExitCodes.FAIL, "1", "--bin=" + node, "--seed=1", "--time-limit=2", "--store=" + store);
        assertTrue(hasText(data, MARKUP) && hasText(data, "\"echo\":\"wrong\""));
        assertEquals(Files.readString(page()), Files.readString(store.resolve("latest/report.html")));
    }

    @Test
    void aReportThatCannotBeWrittenIsRefusedBeforeAnythingRuns() {
        assertRefused("Name one stage or file", "check", "1", "2", "--report=" + page());
        assertRefused("there is no folder", "check", "1", "--report=" + folder.resolve("missing/run.html"));
        assertRefused("both write", "check", "1", "--report=" + page(), "--json=" + page());
    }

    private static void assertRefused(String reason, String... arguments) {
        Check check = Check.run(arguments);
        assertEquals(ExitCodes.USAGE, check.exit(), check::toString);
        assertEquals("", check.out());
        assertTrue(check.err().contains(reason), check::toString);
    }
}
