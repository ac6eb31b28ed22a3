//SOURCES StateMachine.java

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import node.Json;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.NullNode;

/** The state machine of {@code lin-kv}. The same operations in the same order give the same results on every node. */
final class KeyValueStore implements StateMachine {
    /** A key may be any JSON value, so the saved state is a list of pairs and not a JSON object. */
    record Pair(JsonNode key, JsonNode value) {}

    private final Map<JsonNode, JsonNode> values = new LinkedHashMap<>();

    // tag::apply[]
    @Override
    public Result apply(Operation operation) {
        List<JsonNode> arguments = operation.arguments();
        return switch (operation.name()) {
            case "read" -> read(arguments.get(0));
            case "write" -> write(arguments.get(0), arguments.get(1));
            case "cas" -> compareAndSet(arguments.get(0), arguments.get(1), arguments.get(2));
            default -> throw new IllegalArgumentException("unknown operation " + operation.name());
        };
    }

    Result read(JsonNode key) {
        if (!values.containsKey(key)) {
            return new Result(Result.Outcome.NO_SUCH_KEY, NullNode.getInstance());
        }
        return new Result(Result.Outcome.OK, values.get(key));
    }

    private Result write(JsonNode key, JsonNode value) {
        values.put(key, value);
        return new Result(Result.Outcome.OK, value);
    }

    private Result compareAndSet(JsonNode key, JsonNode from, JsonNode to) {
        if (!values.containsKey(key)) {
            return new Result(Result.Outcome.NO_SUCH_KEY, NullNode.getInstance());
        }
        if (!values.get(key).equals(from)) {
            return new Result(Result.Outcome.OTHER_VALUE, values.get(key));
        }
        return write(key, to);
    }
    // end::apply[]

    // tag::save[]
    @Override
    public String save() {
        return Json.toText(snapshot());
    }

    @Override
    public void restore(String saved) {
        restore(List.of(Json.MAPPER.readValue(saved, Pair[].class)));
    }
    // end::save[]

    List<Pair> snapshot() {
        return values.entrySet().stream()
                .map(entry -> new Pair(entry.getKey(), entry.getValue()))
                .toList();
    }

    void restore(List<Pair> snapshot) {
        values.clear();
        snapshot.forEach(pair -> values.put(pair.key(), pair.value()));
    }
}
