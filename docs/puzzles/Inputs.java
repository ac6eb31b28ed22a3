package puzzles;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** What has happened to each endpoint, in order. Nodes are deterministic, so this identifies a position. */
final class Inputs {
    /** @param content the body of a message from another server, which depends on that server's own inputs */
    private record Input(String name, Object content) {}

    private final Map<String, List<Input>> byEndpoint = new TreeMap<>();
    private final Map<String, Integer> countsBeforeMove = new HashMap<>();

    void add(String endpoint, String name) {
        add(endpoint, name, "");
    }

    void add(String endpoint, String name, Object content) {
        byEndpoint.computeIfAbsent(endpoint, _ -> new ArrayList<>()).add(new Input(name, content));
    }

    void beginMove() {
        byEndpoint.forEach((endpoint, inputs) -> countsBeforeMove.put(endpoint, inputs.size()));
    }

    String fingerprint() {
        var text = new StringBuilder();
        byEndpoint.forEach((endpoint, inputs) ->
                text.append(endpoint).append(inputs.stream().map(Input::name).toList()));
        return text.toString();
    }

    /** Two moves have the same result here only if they make the same endpoints run the same code. */
    String fingerprintOfLastMove() {
        var text = new StringBuilder();
        byEndpoint.forEach((endpoint, inputs) -> {
            int countBefore = countsBeforeMove.getOrDefault(endpoint, 0);
            if (inputs.size() > countBefore) {
                text.append(endpoint).append(' ').append(countBefore);
                inputs.forEach(input -> text.append(' ').append(input.name()).append(input.content()));
            }
        });
        return text.toString();
    }
}
