package kernel;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static testing.Texts.assertContains;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import node.Json;
import org.junit.jupiter.api.Test;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

class JsonConversionTest {
    enum Action {
        USUŃ
    }

    record Command(Action action, @JsonProperty("数") long count) {}

    record Box(Object content) {}

    static final class Item {
        private final String name = "tea";

        String name() {
            return name;
        }
    }

    static final class Marker {}

    private static final Command COMMAND = new Command(Action.USUŃ, 2);

    /** The write-ahead log stores one byte per character. */
    @Test
    void textIsAsciiAndKeepsEveryName() {
        String text = Json.toText(COMMAND);

        assertTrue(StandardCharsets.US_ASCII.newEncoder().canEncode(text), text);
        assertEquals(COMMAND, Json.MAPPER.readValue(text, Command.class));
    }

    @Test
    void aTreeEqualsTheOneThatAReceiverParses() {
        JsonNode tree = Json.toTree(COMMAND);

        assertEquals(Json.MAPPER.readTree("{\"action\": \"USUŃ\", \"数\": 2}"), tree);
        assertEquals(COMMAND, Json.fromTree(tree, Command.class));
    }

    @Test
    void aPlainReadAllowsOnlySoManyOtherFields() {
        ObjectNode body = Json.toTree(COMMAND).asObject().put("type", "command");

        assertEquals(Optional.of(COMMAND), Json.readPlain(body, Command.class, 1));
        assertEquals(Optional.empty(), Json.readPlain(body, Command.class, 0));
        assertEquals(Optional.empty(), Json.readPlain(body.without("action"), Command.class, 1));
    }

    @Test
    void anObjectThatWouldLoseAllItsFieldsIsNamed() {
        var refusal = assertThrows(JacksonException.class, () -> Json.toText(new Box(new Item())));

        assertContains(refusal.getMessage(), "the fields of Item do not survive JSON");
        assertEquals("{\"content\":{}}", Json.toText(new Box(new Marker())));
    }
}
