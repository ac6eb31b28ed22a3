package sim.service;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.random.RandomGenerator;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Two replicas, of which a random one serves each request. They never merge. Maelstrom's documentation says that they
 * do, but {@code Eventual} in its {@code service.clj} discards the merge that it computes.
 */
public final class LwwKvService extends KvService {
    private final List<Map<JsonNode, JsonNode>> replicas = List.of(new HashMap<>(), new HashMap<>());
    private final Choice choice;

    /** @param random decides which replica serves a request */
    public LwwKvService(RandomGenerator random) {
        this((ways, _) -> random.nextInt(ways));
    }

    /** @param choice decides which replica serves a request */
    public LwwKvService(Choice choice) {
        this.choice = choice;
    }

    /** While the replicas are equal, it makes no difference which one serves. */
    private Map<JsonNode, JsonNode> chooseReplica() {
        return replicas.get(choice.among(replicas.size(), index -> new HashMap<>(replicas.get(index))));
    }

    @Override
    JsonNode read(String client, JsonNode key) {
        return chooseReplica().get(key);
    }

    @Override
    void write(String client, JsonNode key, JsonNode value) {
        chooseReplica().put(key, value);
    }

    /** Creates no key, whatever is asked. */
    @Override
    void cas(String client, Cas cas) {
        Map<JsonNode, JsonNode> replica = chooseReplica();
        new Cas(cas.key(), cas.from(), cas.to(), false).require(replica.get(cas.key()));
        replica.put(cas.key(), cas.to());
    }

    @Override
    public Map<String, JsonNode> stateAfter(ObjectNode request) {
        var state = new TreeMap<String, JsonNode>();
        for (int i = 0; i < replicas.size(); i++) {
            String replica = "replica" + i;
            replicas.get(i).forEach((key, value) -> state.put(replica + "[" + key + "]", value));
        }
        return state;
    }
}
