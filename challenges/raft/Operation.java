import java.util.List;
import tools.jackson.databind.JsonNode;

/** What a client asks of the state machine, such as {@code write} with a key and a value. Raft never looks inside. */
record Operation(String name, List<JsonNode> arguments) {
    static Operation of(String name, JsonNode... arguments) {
        return new Operation(name, List.of(arguments));
    }
}
