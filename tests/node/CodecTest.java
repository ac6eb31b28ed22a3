package node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotSame;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonFormat;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonValue;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** The fast path gives what the mapper gives, or leaves the message to it. */
class CodecTest {
    private static final String[] VALUES = """
        null true 0 -700 4294967296 18446744073709551616 1.50 "" "7" [] [null] [1,"a"] [1,null] [1,2,3] [[1,2]] ["a"]
        [33,17,1,64,17] [4294967296,1.0] {} {"b":1,"a":2} {"a":null} {"a":[[1,2]]} {"z":1} {"z":null} {"z":1,"y":2}
        "RED" "red" "a\\"[" "é" {"7":1,"-3":2} {"07":1}
        """.split("\\s");

    private static final ObjectNode BODY = (ObjectNode) Json.MAPPER.readTree("""
        {"zebra_count": 1, "n": 2, "x2_yy": 3, "flag": true, "a_text": "a", "any": 1, "tree": 700, "longs": [], "anys": [],
         "set": [], "map": {}, "pairs": {}, "maybe": "a", "maybe_long": 1, "inner": {"z": 1}, "empty": {}, "own": [1],
         "colour": "RED", "by_number": {}}
        """);

    record Everything(
            int zebraCount,
            long n,
            Long x2Yy,
            boolean flag,
            String aText,
            Object any,
            JsonNode tree,
            List<Long> longs,
            List<?> anys,
            Set<JsonNode> set,
            Map<String, Integer> map,
            Map<String, List<Pair>> pairs,
            Optional<String> maybe,
            Optional<Long> maybeLong,
            Optional<Inner> inner,
            Empty empty,
            Own own,
            Colour colour,
            Map<Integer, Long> byNumber) {}

    enum Colour {
        RED
    }

    enum RenamedColour {
        @JsonProperty("red")
        RED
    }

    record WithRenamedEnum(RenamedColour colour) {}

    record Inner(long z) {}

    record Empty() {}

    @JsonFormat(shape = JsonFormat.Shape.ARRAY)
    record Pair(long offset, Object message) {}

    record Own(Object first) {
        @JsonCreator(mode = JsonCreator.Mode.DELEGATING)
        static Own of(List<Object> json) {
            return new Own(json.getFirst());
        }

        @JsonValue
        Object[] json() {
            return new Object[] {first};
        }
    }

    record Renamed(@JsonProperty("other") long value) {}

    @JsonInclude(JsonInclude.Include.NON_NULL)
    record Sparse(String value) {}

    record Recursive(List<Recursive> children) {}

    record Acronym(String nodeID) {}

    record WithGetter(long value) {
        public boolean isZero() {
            return value == 0;
        }
    }

    @Test
    void agreesWithTheMapperOnEveryValueInEveryField() {
        for (String field : BODY.propertyNames()) {
            for (String value : VALUES) {
                ObjectNode body = BODY.deepCopy().set(field, Json.MAPPER.readTree(value));
                Json.readPlain(body, Everything.class, 0).ifPresent(record -> assertAgrees(body, record));
            }
        }
    }

    private static void assertAgrees(ObjectNode body, Everything record) {
        Everything expected = Json.MAPPER.treeToValue(body, Everything.class);
        assertEquals(expected, record);
        assertEquals(expected.toString(), record.toString(), "the order of elements");
        ObjectNode written = Json.MAPPER.createObjectNode();
        Json.write(record, written);
        assertEquals(Json.MAPPER.valueToTree(record).toString(), written.toString());
        assertEquals(Json.MAPPER.writeValueAsString(List.of(record)), Json.toText(List.of(record)));
    }

    /** {@link Json#toText} would hide a codec that gives up, by falling back on the mapper. */
    @Test
    void printsARecordAndATreeWithoutTheMapper() {
        var text = new JsonText();
        new Codec.Untyped().print(List.of(Json.read(BODY, Everything.class), BODY), text, 0);
        assertEquals("[" + BODY + "," + BODY + "]", text.toString());
    }

    @Test
    void aTypeThatIsUsedOftenGivesTheSameResults() {
        for (int i = 0; i < RecordAccess.USES_OF_REFLECTION; i++) {
            assertAgrees(BODY, Json.readPlain(BODY, Everything.class, 0).orElseThrow());
        }
    }

    @Test
    void anUnparsedTreeIsAnOrdinaryTreeToWhoeverUsesIt() {
        record Box(JsonNode tree) {}
        JsonNode original = Json.toTree(new Inner(1));
        ObjectNode body = Json.MAPPER.createObjectNode();
        Json.write(new Box(original), body);
        ((ObjectNode) Json.read(body, Box.class).tree()).put("z", 2);
        ((ObjectNode) original).put("z", 3);

        assertEquals("{\"z\":1}".length(), Json.unparsedLength(body.get("tree")));
        assertEquals("{\"tree\":{\"z\":1}}", Json.MAPPER.writeValueAsString(body));
        assertEquals(Json.MAPPER.writeValueAsString(body), Json.toText(new Box(body.get("tree"))));
        assertEquals(new Inner(1), Json.fromTree(body.get("tree"), Inner.class));
        assertEquals(Json.MAPPER.readTree(body.toString()), Json.MAPPER.valueToTree(new Box(body.get("tree"))));
        assertEquals(new Inner(3), Json.fromTree(original, Inner.class));
        assertEquals("{\"tree\":{\"z\":3}}", Json.toText(new Box(original)));
    }

    @Test
    void readsACopyOfATree() {
        assertNotSame(
                BODY.get("tree"),
                Json.readPlain(BODY, Everything.class, 0).orElseThrow().tree());
    }

    @Test
    void leavesUnknownAndMissingFieldsToTheMapper() {
        assertTrue(Json.readPlain(BODY.deepCopy().put("more", 1), Everything.class, 0)
                .isEmpty());
        assertTrue(Json.readPlain(BODY.deepCopy().without("n"), Everything.class, 0)
                .isEmpty());
    }

    @ParameterizedTest
    @ValueSource(
            classes = {
                Renamed.class,
                Sparse.class,
                Recursive.class,
                Acronym.class,
                WithGetter.class,
                Pair.class,
                WithRenamedEnum.class
            })
    void leavesUnusualRecordsToTheMapper(Class<?> type) {
        assertTrue(RecordCodec.ofMessage(type).isEmpty());
    }
}
