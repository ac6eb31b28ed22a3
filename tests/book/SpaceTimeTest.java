package book;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import java.util.List;
import node.Json;
import org.jsoup.Jsoup;
import org.jsoup.nodes.Document;
import org.jsoup.nodes.Element;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import site.Recipe;
import site.SpaceTime;
import tools.jackson.databind.JsonNode;

/** Draws the stored reports of the book's failures. {@link MeasuredTest} compares each whole diagram with its file. */
class SpaceTimeTest {
    private static JsonNode report(String name) {
        return Json.MAPPER.readTree(Path.of("docs/measured/failures", name + ".json"));
    }

    private static Document draw(JsonNode report) {
        return Jsoup.parse(new SpaceTime(report).svg());
    }

    private static List<String> texts(JsonNode report, String selector) {
        return draw(report).select(selector).eachText();
    }

    private static double number(Element element, String attribute) {
        return Double.parseDouble(element.attr(attribute));
    }

    @Test
    void aPartitionIsABandAndADropIsACross() {
        Document picture = draw(report("3c-flood-once"));
        assertEquals(List.of("clients", "n0", "n1"), picture.select(".name").eachText());
        for (String shape : List.of("line.lost", "line.cause", "rect.cut")) {
            assertEquals(1, picture.select(shape).size(), shape);
        }
    }

    /** Labels are wrapped, so this ignores white space. */
    @ParameterizedTest
    @MethodSource("book.MeasuredTest#failures")
    void eachRowIsDrawnAndNoMarkedRowIsCut(Recipe recipe) {
        JsonNode report = Json.MAPPER.readTree(recipe.file(".json"));
        String labels = String.join("", texts(report, ".label")).replace(" ", "");
        for (JsonNode row : report.at("/explanation/timeline")) {
            String what = row.get("what").stringValue().replace(" ", "");
            String expected = row.get("event").intValue() >= 0 ? what : what.substring(0, Math.min(what.length(), 10));
            assertTrue(!row.hasNonNull("timeMs") || labels.contains(expected), () -> row + " in " + labels);
        }
    }

    /** Together with its reply, the label of n1's read is too long to begin at n1's lane. */
    @Test
    void aRequestsLabelBeginsAtItsSender() {
        Document picture = draw(report("4-one-key-plain"));
        double lane = number(picture.expectFirst(".name:contains(n1)"), "x");
        assertEquals(lane, number(picture.expectFirst(".label:contains(read counter)"), "x"), 10);
    }

    /** Every write is marked, but only the two reads that differ are culprits. */
    @Test
    void onlyCulpritsAreHighlighted() {
        assertEquals(
                List.of("n0 replies [r 5 701]", "n1 replies [r 5 702]"),
                texts(report("6b-in-place"), "text.fault, tspan.fault"));
    }

    /** The message with 701 is sent before n0 stores 702, and arrives after that. */
    @Test
    void anArrowEndsWhereItsMessageArrived() {
        Document picture = draw(report("6b-in-place"));
        double lane = number(picture.expectFirst(".name:contains(n0)"), "x");
        double ownWrite = number(picture.expectFirst("circle[cx=" + lane + "]"), "cy");
        assertTrue(picture.select("line.arrow[x2=" + lane + "]").stream()
                .anyMatch(arrow -> number(arrow, "y1") < ownWrite && ownWrite < number(arrow, "y2")));
    }

    @Test
    void aFailureWithoutMessagesShowsItsNodes() {
        JsonNode report = Json.MAPPER.readTree("""
            {"subject": "x.java", "events": [], "explanation": {"anomaly": "node failure", "why": "", "timeline": [
              {"time": "0.2 ms", "timeMs": 0.2, "who": "n1", "what": "throws", "note": "", "event": 0}]}}
            """);
        assertEquals(List.of("n1"), texts(report, ".name"));
        report.withArray("/explanation/timeline").removeAll();
        assertEquals(List.of(), texts(report, ".name"));
    }
}
