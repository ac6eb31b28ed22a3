package kernel;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonProperty;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import node.Json;
import node.Message;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;

class JsonTest {
    record Echo(JsonNode echo) {}

    record AddAll(int maxCount, List<Integer> someValues) {}

    record Wide(long big, Optional<Integer> perhaps, Map<String, List<Long>> offsets) {}

    record HTTP() {}

    private static Message parse(String line) {
        var bytes = line.getBytes(StandardCharsets.UTF_8);
        return Message.parse(bytes, 0, bytes.length);
    }

    // ---- names ----

    @Test
    void aRecordsNameInSnakeCaseIsItsType() {
        assertEquals("echo", Json.typeOf(Echo.class));
        assertEquals("add_all", Json.typeOf(AddAll.class));
        assertEquals("http", Json.typeOf(HTTP.class));
    }

    record Doubled(int value) {
        @JsonCreator
        static Doubled of(@JsonProperty("value") int value) {
            return new Doubled(2 * value);
        }
    }

    @Test
    void aRecordMayHaveAFactory() {
        assertEquals(new Doubled(6), Json.MAPPER.readValue("{\"value\": 3}", Doubled.class));
    }

    /** Each message has these already, and the record's would stand in their place. */
    @Test
    void theProtocolsOwnNamesAreRefused() {
        record Fetch(long msgId) {}
        var refusal = assertThrows(IllegalArgumentException.class, () -> Json.typeOf(Fetch.class));
        assertEquals(
                "Fetch must rename its field msgId: the protocol reserves that name in every message",
                refusal.getMessage());
    }

    @Test
    void alsoAsTheProtocolSpellsThem() {
        record Fetch(long in_reply_to) {}
        assertThrows(IllegalArgumentException.class, () -> Json.typeOf(Fetch.class));
        record Echo(int echo) {
            static final String TYPE = "echo"; // no part of the message
        }
        assertEquals(Echo.TYPE, Json.typeOf(Echo.class));
    }

    // ---- values ----

    @ParameterizedTest
    @ValueSource(
            strings = {
                "0",
                "-1",
                "9007199254740993",
                "-9223372036854775808",
                "18446744073709551616",
                "1.10",
                "0.1",
                "-0.5",
                "100.00",
                "3.141592653589793238462643383279502884197",
                "\"\"",
                "[]",
                "{}",
                "[[[[]]]]",
                "[null,true,false]",
                "{\"\":{\"a b\":[1]}}"
            })
    void isWrittenAsItWasRead(String json) {
        assertEquals(json, Json.MAPPER.writeValueAsString(Json.MAPPER.readTree(json)));
    }

    @Test
    void numbersAreEqualByWhatIsWritten() {
        assertEquals(Json.MAPPER.readTree("7"), Json.MAPPER.readTree("7"));
        assertTrue(!Json.MAPPER.readTree("9007199254740993").equals(Json.MAPPER.readTree("9007199254740992")));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "\u00e9",
                "\u4e2d\u6587",
                "\ud83d\ude00",
                "\ud800",
                "\udc00x",
                "\u0000",
                "\u2028",
                "tab\t",
                "\"\\/"
            })
    void anyStringSurvivesAnyPipe(String text) {
        var line = Json.MAPPER.writeValueAsString(text);
        assertTrue(line.chars().allMatch(c -> c >= ' ' && c < 128), line);
        assertEquals(
                text,
                Json.MAPPER.readTree(line.getBytes(StandardCharsets.US_ASCII)).stringValue());
    }

    // ---- records ----

    private record Containers(
            Map<String, Long> longs, List<Integer> ints, Set<String> names, Map<String, JsonNode> nodes) {}

    @Test
    void nullIsAValueOfJson() {
        var json = "{\"longs\": {\"k\": 1}, \"ints\": [1], \"names\": [\"\"], \"nodes\": {\"k\": null}}";
        var read = Json.MAPPER.readValue(json, Containers.class);
        assertTrue(read.nodes().get("k").isNull());
    }

    /** Unboxed in a handler it would be a crash, and no one's fault but the sender's. */
    @ParameterizedTest
    @ValueSource(
            strings = {
                "{\"longs\": {\"k\": null}, \"ints\": [], \"names\": [], \"nodes\": {}}",
                "{\"longs\": {}, \"ints\": [null], \"names\": [], \"nodes\": {}}",
                "{\"longs\": {}, \"ints\": [], \"names\": [null], \"nodes\": {}}"
            })
    void nullIsNoNumberAndNoName(String json) {
        assertThrows(JacksonException.class, () -> Json.MAPPER.readValue(json, Containers.class));
    }

    @Test
    void anOptionalMayBeMissingOrNull() {
        var without = Json.MAPPER.readValue("{\"big\": 1, \"offsets\": {}}", Wide.class);
        assertEquals(new Wide(1, Optional.empty(), Map.of()), without);
        assertEquals(without, Json.MAPPER.readValue("{\"big\": 1, \"perhaps\": null, \"offsets\": {}}", Wide.class));
    }

    @Test
    void recordsComeBackAsTheyWent() {
        var wide = new Wide(Long.MAX_VALUE, Optional.of(-1), Map.of("k", List.of(1L, 1L << 60)));
        assertEquals(wide, Json.MAPPER.readValue(Json.MAPPER.writeValueAsString(wide), Wide.class));
    }

    @Test
    void unknownFieldsAreIgnored() {
        assertEquals(
                new AddAll(1, List.of()),
                Json.MAPPER.readValue(
                        "{\"max_count\": 1, \"some_values\": [], \"type\": \"x\", \"more\": {}}", AddAll.class));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "missing              | {\"some_values\": []}",
                "null                 | {\"max_count\": null, \"some_values\": []}",
                "a string             | {\"max_count\": \"1\", \"some_values\": []}",
                "a fraction           | {\"max_count\": 1.5, \"some_values\": []}",
                "too big              | {\"max_count\": 2147483648, \"some_values\": []}",
                "a bool               | {\"max_count\": true, \"some_values\": []}",
                "missing list         | {\"max_count\": 1}",
                "null list            | {\"max_count\": 1, \"some_values\": null}",
                "a string in the list | {\"max_count\": 1, \"some_values\": [\"1\"]}",
                "no list              | {\"max_count\": 1, \"some_values\": 1}",
                "more after the end   | {\"max_count\": 1, \"some_values\": []} {}"
            })
    void aFieldThatDoesNotFitIsAnError(String what, String json) {
        assertThrows(JacksonException.class, () -> Json.MAPPER.readValue(json, AddAll.class), what);
    }

    // ---- messages ----

    @Test
    void aLineIsAMessage() {
        var message = parse(
                "{\"src\":\"c1\",\"dest\":\"n0\",\"id\":7,\"body\":{\"type\":\"echo\",\"msg_id\":3,\"in_reply_to\":2}}");
        assertEquals("c1", message.src());
        assertEquals("n0", message.dest());
        assertEquals("echo", message.type());
        assertEquals(3L, message.msgId());
        assertEquals(2L, message.inReplyTo());
    }

    @ParameterizedTest
    @ValueSource(strings = {"\"1\"", "1.5", "null", "18446744073709551616", "[1]"})
    void anIdThatIsNoIntegerIsNone(String id) {
        assertNull(parse("{\"src\":\"a\",\"dest\":\"b\",\"body\":{\"msg_id\":" + id + "}}")
                .msgId());
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "hello | invalid JSON",
                "{\"src\":\"a\" | invalid JSON",
                "'' | ",
                "[] | \"body\" must be",
                "7 | \"body\" must be",
                "{\"src\":\"a\",\"dest\":\"b\"} | \"body\" must be",
                "{\"src\":\"a\",\"dest\":\"b\",\"body\":[]} | \"body\" must be",
                "{\"src\":1,\"dest\":\"b\",\"body\":{}} | \"src\" must be",
                "{\"src\":\"a\",\"body\":{}} | \"dest\" must be",
                "{\"src\":\"a\",\"dest\":\"b\",\"body\":{}} {} | invalid JSON"
            })
    void aLineThatIsNoMessageIsNamed(String line, String why) {
        var error = assertThrows(IllegalArgumentException.class, () -> parse(line));
        assertTrue(error.getMessage().contains(why == null ? "" : why), error.getMessage());
    }

    @Test
    void aMessageIsReadFromTheMiddleOfABuffer() {
        var bytes = "xx{\"src\":\"a\",\"dest\":\"b\",\"body\":{}}yy".getBytes(StandardCharsets.UTF_8);
        assertEquals("a", Message.parse(bytes, 2, bytes.length - 4).src());
    }

    @Test
    void aMessageIsWrittenOnOneLine() {
        var line = new String(
                parse("{\"body\":{\"a\":\"x\\ny\"},\n\"src\":\"a\",\"dest\":\"b\"}")
                        .toBytes(),
                StandardCharsets.UTF_8);
        assertEquals("{\"src\":\"a\",\"dest\":\"b\",\"body\":{\"a\":\"x\\ny\"}}", line);
    }
}
