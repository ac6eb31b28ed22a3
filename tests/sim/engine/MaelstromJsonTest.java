package sim.engine;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import node.Json;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.node.ObjectNode;

class MaelstromJsonTest {
    private static String rewritten(String json) {
        var body = (ObjectNode) Json.MAPPER.readTree(json);
        MaelstromJson.rewrite(body);
        return Json.toText(body);
    }

    private static String nested(Stream<Integer> keys) {
        return keys.map(key -> "\"" + key + "\":" + key).collect(Collectors.joining(",", "{\"a\":[{", "}]}"));
    }

    @Test
    void eightKeysKeepTheirOrder() {
        String json = nested(IntStream.range(0, 8).boxed());

        assertEquals(json, rewritten(json));
    }

    @Test
    void nineKeysArriveInAnOrderThatDependsOnlyOnTheKeys() {
        String ascending = nested(IntStream.range(0, 9).boxed());
        String descending = nested(IntStream.range(0, 9).mapToObj(key -> 8 - key));

        assertNotEquals(ascending, rewritten(ascending));
        assertEquals(rewritten(ascending), rewritten(descending));
        assertEquals(Json.MAPPER.readTree(ascending), Json.MAPPER.readTree(rewritten(ascending)));
    }

    @Test
    void decimalsBecomeDoublesAndIntegersStay() {
        assertEquals(
                "{\"a\":[1.1,0.1,100.0,\"Infinity\",12345678901234567890123]}",
                rewritten("{\"a\":[1.10,0.10000000000000000001,1e2,1e400,12345678901234567890123]}"));
    }

    @Test
    void onlyHalfASurrogatePairIsLost() {
        assertEquals("{\"a\":\"?\\uD83D\\uDE00\"}", rewritten("{\"a\":\"\\uDE00\\uD83D\\uDE00\"}"));
    }
}
