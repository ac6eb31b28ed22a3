import java.util.List;
import node.Json;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Converts the snapshot in a write-ahead log of format 1. It has one list of pairs, in place of the members and the
 * state: the keys of a store or the named parts of another state machine, and in stage 8e the configuration.
 */
final class OldSnapshots {
    private static final String CONFIGURATION = "raft configuration";
    private static final String SERVICE_TIME = "service time, format 1";

    private OldSnapshots() {}

    /** For a node whose members never change. */
    static String upgrade(String json, StateMachine stateMachine, List<String> members) {
        var snapshot = (ObjectNode) Json.MAPPER.readTree(json);
        snapshot.set("members", new Configuration(members, List.of()).toJson());
        return withState(snapshot, stateMachine);
    }

    /** For a node of stage 8e. Its snapshot has no configuration if stage 8d wrote it. */
    static String upgradeWithMembers(String json, StateMachine stateMachine, List<String> nodes) {
        var snapshot = (ObjectNode) Json.MAPPER.readTree(json);
        snapshot.set("members", Configuration.initial(nodes).toJson());
        ArrayNode pairs = snapshot.withArrayProperty("pairs");
        // A client of a store can use the same name as a key, but the configuration comes after all keys.
        int firstCandidate = isStore(stateMachine) ? Math.max(0, pairs.size() - 1) : 0;
        for (int i = pairs.size() - 1; i >= firstCandidate; i--) {
            if (nameOf(pairs.get(i)).equals(CONFIGURATION)) {
                snapshot.set("members", pairs.remove(i).get("value"));
            }
        }
        return withState(snapshot, stateMachine);
    }

    private static String withState(ObjectNode snapshot, StateMachine stateMachine) {
        JsonNode pairs = snapshot.remove("pairs");
        JsonNode state = isStore(stateMachine) ? pairs : partsIn(pairs);
        return Json.toText(snapshot.put("state", Json.toText(state)));
    }

    /** Unlike {@code instanceof}, this compiles in a workspace whose given store is no {@code StateMachine}. */
    private static boolean isStore(StateMachine stateMachine) {
        return KeyValueStore.class.isInstance(stateMachine);
    }

    private static JsonNode partsIn(JsonNode pairs) {
        ObjectNode parts = Json.MAPPER.createObjectNode();
        for (JsonNode pair : pairs) {
            String name = nameOf(pair);
            parts.set(name.equals(SERVICE_TIME) ? "#time, format 1" : name, pair.get("value"));
        }
        return parts;
    }

    private static String nameOf(JsonNode pair) {
        return pair.get("key").asString("");
    }
}
