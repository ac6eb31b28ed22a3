package claims;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import node.Json;
import org.jsoup.Jsoup;
import site.RecordedRun;
import site.RecordedRun.Message;
import tools.jackson.databind.JsonNode;

/**
 * The drawings in {@code docs/drawings/failures} have the values of the stored reports that they link to, in the same
 * order. {@code MeasuredTest} checks that the pages' commands still make those runs.
 */
final class DrawnFailuresTest {
    /** A text of the drawing, and parts of the event that it stands for, as {@link #events} describes it. */
    private record Step(String label, List<String> parts) {
        boolean matches(String event) {
            return parts.stream().allMatch(event::contains);
        }
    }

    @Claim(page = "challenges/5c-watermark.adoc", says = "so the consumer skips offsets 2 and 4")
    void aPollOvertakesABatch() throws IOException {
        assertDrawn(
                "5c-unstable",
                step("offset 3: 701", "n1 sends {type:send_ok,offset:3}", "msg:701"),
                step("offset 2: 702", "n0 sends {type:send_ok,offset:2}", "msg:702"),
                step("offset 4: 704", "n0 sends {type:send_ok,offset:4}", "msg:704"),
                step("offset 5: 703", "n1 sends {type:send_ok,offset:5}", "msg:703"),
                step("poll from 0", "n1 receives {type:poll,", "8:0"),
                step("offsets 3 and 5", "n1 sends {type:poll_ok,msgs:{8:[[3,701],[5,703]]}}"),
                step("batch: offsets 2 and 4", "n0 sends {type:sync,", "offset:2,msg:702", "offset:4,msg:704"));
    }

    @Claim(page = "challenges/5b.adoc", says = "A delayed reply leaves a gap at offset 1")
    void aPollStepsOverAGap() throws IOException {
        assertDrawn(
                "5b-offsets-replicated",
                step("offset 0: 702", "n0 sets logs[8][0] to [0,702]"),
                step("client sends 703", "n0 receives {type:send,key:8,msg:703}"),
                step("counter 1 → 2", "lin-kv sends {type:cas_ok}", "key:next 8,from:1,to:2"),
                step("counter 2 → 3", "n1 sends {type:cas,key:next 8,from:2,to:3"),
                step("701 gets offset 2", "n1 receives {type:cas_ok}", "key:next 8,from:2,to:3"),
                step("offset 2: 701", "n1 sets logs[8][2] to [2,701]"),
                step("poll from 0", "n1 receives {type:poll,", "8:0"),
                step("offsets 0 and 2", "n1 sends {type:poll_ok,msgs:{8:[[0,702],[2,701]]}}"),
                step("is delayed", "n0 receives {type:cas_ok}", "key:next 8,from:1,to:2"),
                step("offset 1: 703", "n0 sets logs[8][1] to [1,703]"));
    }

    private static Step step(String label, String... parts) {
        return new Step(label, List.of(parts));
    }

    private static void assertDrawn(String name, Step... steps) throws IOException {
        Path drawing = Path.of("docs/drawings/failures", name + ".svg");
        List<String> labels = Jsoup.parse(drawing).select("text").eachText();
        assertEquals(
                List.of(),
                Stream.of(steps).filter(step -> !labels.contains(step.label())).toList(),
                "steps that " + drawing + " lacks");

        Path report = Path.of("docs/measured/failures", name + ".json");
        List<String> events = events(Json.MAPPER.readTree(report));
        int next = 0;
        for (Step step : steps) {
            while (next < events.size() && !step.matches(events.get(next))) {
                next++;
            }
            assertTrue(
                    next < events.size(),
                    () -> "Redraw %s and correct its page. After the earlier steps, its run lacks %s:\n%s"
                            .formatted(drawing, step, String.join("\n", events)));
            next++;
        }
    }

    /** Describes each message and each change of a field. The report's format is {@code RunData}. */
    private static List<String> events(JsonNode report) {
        List<Message> messages = RecordedRun.of(report).messages();
        var events = new ArrayList<String>();
        for (JsonNode event : report.get("events")) {
            String kind = report.at("/kinds/" + event.get(0)).stringValue();
            long seconds = event.get(1).longValue() / 1_000_000;
            String actor = report.at("/endpoints/" + event.get(2) + "/name").asString("");
            int subject = event.get(3).intValue();
            String action = switch (kind) {
                case "SEND" -> "sends " + describe(messages.get(subject), messages);
                case "RECEIVE" -> "receives " + describe(messages.get(subject), messages);
                case "CHANGE" -> "sets " + describeChange(report.get("changes").get(subject), report.get("texts"));
                default -> "";
            };
            if (!action.isEmpty()) {
                events.add("at " + seconds + " s: " + actor + " " + action.replace("\"", ""));
            }
        }
        return events;
    }

    private static String describe(Message message, List<Message> messages) {
        String body = message.body()
                .deepCopy()
                .remove(List.of("msg_id", "in_reply_to"))
                .toString();
        boolean isReply = message.request() >= 0;
        return isReply ? body + " in reply to " + describe(messages.get(message.request()), messages) : body;
    }

    private static String describeChange(JsonNode change, JsonNode texts) {
        String field = texts.path(change.get(0).intValue()).asString("");
        return field + " to " + texts.path(change.get(2).intValue()).asString("?");
    }
}
