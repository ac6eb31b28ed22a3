package book;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import node.Json;
import org.jsoup.Jsoup;
import org.junit.jupiter.api.Test;
import site.SpaceTime;
import site.Transcript;

/** The picture of a run shows when messages set out and arrive, which do not, and what was to blame. */
class SpaceTimeTest {
    private static final List<String> RUN = """
        a headline
           -0.500000 ms  #0 c0 -> n0 init is sent
            0.000000 ms  c2 begins an operation at n0: Add[delta=3]
            0.000000 ms  #1 c2 -> n0 add 3 is sent
            0.500000 ms  #1 c2 -> n0 add 3 arrives: task 1
            0.500000 ms  #2 n0 -> n1 apply 3 is sent (x.java:7)
            1.000000 ms  #2 n0 -> n1 apply 3 arrives: task 2
            1.000000 ms  n1 task 2: value: 0 → 3 (x.java:9)
            1.000000 ms  #3 n1 -> n0 apply_ok is sent
            1.200000 ms  begins: cut: n0 does not hear n1
            1.500000 ms  #3 n1 -> n0 apply_ok is lost: cut: n0 does not hear n1
            9.000000 ms  ends: cut: n0 does not hear n1
         1000.000000 ms  #4 n0 -> n1 unrelated is sent (x.java:8)
         1001.000000 ms  #4 n0 -> n1 unrelated arrives: task 5
        """.lines().toList();

    private static final String STORY = """
        {"subject": "x.java", "anomaly": "lost", "why": "n1 applied it (x.java:9)",
         "culprits": [{"message": 2, "time_ms": 0.5, "who": "n0 -> n1", "what": "apply 3"},
                      {"message": null, "time_ms": 1.0, "who": "n1", "what": "value: 0 → 3"}], "events": [
          {"time_ms": 0.0, "who": "c2 -> n0", "what": "add 3", "note": ""},
          {"time_ms": 0.5, "who": "n0 -> n1", "what": "apply 3", "note": "n1's value: 0 → 3 (x.java:9)"},
          {"time_ms": 1.0, "who": "n1 -> n0", "what": "apply_ok", "note": "cut"},
          {"time_ms": 9.0, "who": "", "what": "the cut heals", "note": ""}]}
        """;

    @Test
    void aTranscriptIsReadWholly() {
        var transcript = Transcript.of(RUN);
        assertEquals(5, transcript.messages().size());
        var lost = transcript.messages().get(3);
        assertEquals("cut: n0 does not hear n1", lost.lost());
        assertEquals(1.5, lost.end());
        assertEquals(0.5, transcript.messages().get(1).arrival());
        assertEquals(List.of(new Transcript.Spell("cut: n0 does not hear n1", 1.2, 9)), transcript.spells());
        assertEquals(List.of(new Transcript.Change(1, "n1", "value: 0 → 3", "x.java:9")), transcript.changes());
    }

    @Test
    void thePictureHasWhatTheStoryTells() {
        var picture = Jsoup.parse(new SpaceTime(Json.MAPPER.readTree(STORY), Transcript.of(RUN)).svg());
        assertEquals(List.of("c2", "n0", "n1"), picture.select(".name").eachText());
        assertEquals(
                List.of("add 3", "apply 3", "apply_ok"),
                picture.select(".label.middle").eachText());
        assertEquals(1, picture.select("line.lost").size());
        assertEquals(1, picture.select("line.cause").size());
        assertEquals(
                "value: 0 → 3",
                picture.select("text.label.fault:not(.middle)").last().text());
        assertEquals(1, picture.select("rect.cut").size());
    }

    @Test
    void eachValueCanBeFollowedBackToItsWriter() {
        List<String> run = """
               0.000000 ms  #1 c2 -> n0 write 701 is sent
               1.000000 ms  #1 c2 -> n0 write 701 arrives: task 1
               1.000000 ms  #2 n0 -> c2 write_ok is sent
               1.000000 ms  #3 n0 -> n1 copy 701 is sent
               1.000000 ms  #4 n0 -> n2 unrelated 701 is sent
               2.000000 ms  #2 n0 -> c2 write_ok arrives: task 2
               2.000000 ms  #3 n0 -> n1 copy 701 is lost: loss
               2.000000 ms  #4 n0 -> n2 unrelated 701 arrives: task 3
               5.000000 ms  #5 n0 -> n1 copy 701 is sent
               6.000000 ms  #5 n0 -> n1 copy 701 arrives: task 4
               8.000000 ms  #6 n1 -> c3 read_ok 701 is sent
               9.000000 ms  #6 n1 -> c3 read_ok 701 arrives: task 5
            """.lines().toList();
        String explanation = """
            {"subject": "x.java", "anomaly": "wrong", "why": "", "events": [],
             "culprits": [{"message": 6, "time_ms": 8.0, "who": "n1 -> c3", "what": "read_ok 701"}]}
            """;
        var picture = Jsoup.parse(new SpaceTime(Json.MAPPER.readTree(explanation), Transcript.of(run)).svg());
        assertEquals(
                List.of("write 701", "write_ok", "copy 701", "copy 701", "read_ok 701"),
                picture.select(".label.middle").eachText());
        assertEquals(1, picture.select("line.lost").size());
    }

    /** The same line may have done right before. */
    @Test
    void onlyCulpritsAreHighlighted() {
        var run = """
               0.000000 ms  #1 n0 -> n1 apply 3 is sent (x.java:7)
               1.000000 ms  #1 n0 -> n1 apply 3 arrives: task 1
               1.000000 ms  n1 task 1: value: 0 → 3 (x.java:9)
              20.000000 ms  #2 n0 -> n1 apply 3 is sent (x.java:7)
              21.000000 ms  #2 n0 -> n1 apply 3 arrives: task 2
              21.000000 ms  n1 task 2: value: 3 → 6 (x.java:9)
            """.lines().toList();
        var story = """
            {"subject": "x.java", "anomaly": "wrong", "why": "n0 sent it (x.java:7) twice (x.java:9)",
             "culprits": [{"message": 2, "time_ms": 20.0, "who": "n0 -> n1", "what": "apply 3"},
                          {"message": null, "time_ms": 21.0, "who": "n1", "what": "value: 3 → 6"}], "events": [
              {"time_ms": 0.0, "who": "n0 -> n1", "what": "apply 3", "note": ""},
              {"time_ms": 20.0, "who": "n0 -> n1", "what": "apply 3", "note": ""}]}
            """;
        var picture = Jsoup.parse(new SpaceTime(Json.MAPPER.readTree(story), Transcript.of(run)).svg());
        assertEquals(
                List.of("apply 3", "apply 3"), picture.select(".label.middle").eachText());
        assertEquals(
                List.of("apply 3", "value: 3 → 6"), picture.select("text.fault").eachText());
        assertEquals(1, picture.select("line.cause").size());
    }

    /** What a transaction read stands in its answer; and a value that the cause replaces comes from somewhere too. */
    @Test
    void aTransactionIsDrawnWithItsAnswer() {
        var run = """
               0.000000 ms  #1 c2 -> n0 txn [w 8 2] [w 8 3] is sent
               0.400000 ms  #1 c2 -> n0 txn [w 8 2] [w 8 3] arrives: task 1
               0.400000 ms  #2 n0 -> n1 write k 8, v 2 is sent (x.java:7)
               0.400000 ms  #3 n0 -> n1 write k 8, v 3 is sent (x.java:7)
               0.900000 ms  #3 n0 -> n1 write k 8, v 3 arrives: task 2
               0.900000 ms  n1 task 2: store[8] becomes 3 (x.java:9)
               1.600000 ms  #2 n0 -> n1 write k 8, v 2 arrives: task 3
               1.600000 ms  n1 task 3: store[8]: 3 → 2 (x.java:9)
            9000.000000 ms  #4 c3 -> n1 txn [r 8 nil] is sent
            9000.500000 ms  #4 c3 -> n1 txn [r 8 nil] arrives: task 4
            9000.500000 ms  #5 n1 -> c3 txn_ok 174122814047104704 is sent
            9001.000000 ms  #5 n1 -> c3 txn_ok 174122814047104704 arrives: task 5
            """.lines().toList();
        var story = """
            {"subject": "x.java", "anomaly": "G1b", "why": "n1 put 2 in store[8] (x.java:9)",
             "culprits": [{"message": null, "time_ms": 1.6, "who": "n1", "what": "store[8]: 3 → 2"}], "events": [
              {"time_ms": 1.6, "who": "n1", "what": "store[8]: 3 → 2", "note": "line 9"},
              {"time_ms": 9000.0, "who": "c3 -> n1", "what": "txn [r 8 nil]", "note": "n1 replies [r 8 2]"}]}
            """;
        var picture = Jsoup.parse(new SpaceTime(Json.MAPPER.readTree(story), Transcript.of(run)).svg());
        assertEquals(
                List.of("write k 8, v 2", "write k 8, v 3", "txn [r 8 nil]", "txn_ok 174122814047104704"),
                picture.select(".label.middle").eachText());
    }

    /** Arrows leave n1 downwards on both sides, so the only free room for its notes is above them. */
    @Test
    void notesAvoidArrowsAndLongTextsKeepTheirValues() {
        var run = """
               0.000000 ms  #1 c3 -> n1 txn [w 336 8] [w 334 11] is sent
               0.400000 ms  #1 c3 -> n1 txn [w 336 8] [w 334 11] arrives: task 1
               0.400000 ms  n1 task 1: newest[336] becomes {"k":336,"v":8,"time":1,"node":"n1","seen":[]} (x.java:9)
               0.400000 ms  #2 n1 -> c3 txn_ok [w 336 8] [w 334 11] is sent
               0.400000 ms  #3 n1 -> n0 write k 336, v 8, time 1, node n1 is sent (x.java:7)
               0.800000 ms  #2 n1 -> c3 txn_ok [w 336 8] [w 334 11] arrives: task 2
               1.400000 ms  #3 n1 -> n0 write k 336, v 8, time 1, node n1 arrives: task 3
            """.lines().toList();
        var story = """
            {"subject": "x.java", "anomaly": "G1b", "why": "n1 stored it (x.java:9)",
             "cause": null, "culprits": [], "events": [
              {"time_ms": 0.0, "who": "c3 -> n1", "what": "txn [w 336 8] [w 334 11]", "note": "n1 replies ok"},
              {"time_ms": 0.4, "who": "n1", "note": "line 9", "what":
               "newest[336] becomes {\\"k\\":336,\\"v\\":8,\\"time\\":1,\\"node\\":\\"n1\\",\\"seen\\":[]}"},
              {"time_ms": 0.4, "who": "n1 -> n0", "what": "write k 336, v 8, time 1, node n1", "note": ""}]}
            """;
        var picture = Jsoup.parse(new SpaceTime(Json.MAPPER.readTree(story), Transcript.of(run)).svg());
        assertEquals(
                List.of("txn [w 336 8] [w 334 11]", "txn_ok [w 336 8] [w 334 11]", "write k 336, v 8, time 1, node n1"),
                picture.select(".label.middle").eachText());
        var note = picture.selectFirst(".note");
        assertEquals("newest[336] becomes {k:336,v:8,time:1,…", note.text());
        double event = Double.parseDouble(picture.selectFirst(".dot").attr("cy"));
        assertTrue(Double.parseDouble(note.attr("y")) < event, note::toString);
    }

    @Test
    void aFailureWithoutMessagesShowsItsNodes() {
        var story = """
            {"subject": "x.java", "anomaly": "node failure", "why": "", "culprits": [], "events": [%s]}
            """;
        var event = """
            {"time_ms": 150.0, "who": "n1", "what": "throws AssertionError", "note": "line 9"}
            """;
        assertEquals(List.of("n1"), namesIn(story.formatted(event)));
        assertEquals(List.of(), namesIn(story.formatted("")));
    }

    private static List<String> namesIn(String story) {
        String svg = new SpaceTime(Json.MAPPER.readTree(story), Transcript.of(List.of())).svg();
        return Jsoup.parse(svg).select(".name").eachText();
    }

    /** Time runs down: whatever was sent at a moment is drawn at one height, and arrivals below departures. */
    @Test
    void arrowsRunDown() {
        var picture = Jsoup.parse(new SpaceTime(Json.MAPPER.readTree(STORY), Transcript.of(RUN)).svg());
        for (var arrow : picture.select("line.arrow"))
            assertTrue(Double.parseDouble(arrow.attr("y2")) > Double.parseDouble(arrow.attr("y1")), arrow.toString());
    }
}
