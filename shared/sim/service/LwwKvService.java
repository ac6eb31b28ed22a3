package sim.service;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.random.RandomGenerator;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** Two replicas that exchange what they have now and then; of two writes the one with the later Lamport time wins. */
public final class LwwKvService extends KvService {
    private record Version(long time, JsonNode value) {}

    private static final class Replica {
        private final Map<JsonNode, Version> versions = new HashMap<>();
        private long clock;

        private Replica copy() {
            var copy = new Replica();
            copy.versions.putAll(versions);
            copy.clock = clock;
            return copy;
        }

        private JsonNode value(JsonNode key) {
            var version = versions.get(key);
            return version == null ? null : version.value;
        }

        private void put(JsonNode key, JsonNode value) {
            versions.put(key, new Version(clock++, value));
        }

        /** Takes over what {@code other} has newer; of two versions of the same time {@code other}'s. */
        private void merge(Replica other) {
            clock = Math.max(clock, other.clock);
            other.versions.forEach((key, theirs) -> versions.merge(key, theirs, (a, b) -> b.time >= a.time ? b : a));
        }
    }

    private final List<Replica> replicas = List.of(new Replica(), new Replica());
    private final Choice choice;

    /** @param random decides who learns from whom, and who serves */
    public LwwKvService(RandomGenerator random) {
        this((ways, effect) -> random.nextInt(2) | random.nextInt(2) << 1 | random.nextInt(2) << 2);
    }

    /** @param choice as above; the bits of its number are source, target and server */
    public LwwKvService(Choice choice) {
        this.choice = choice;
    }

    /** Lets one replica learn from another, or from itself, and gives the one that serves the request. */
    private Replica draw() {
        int way = choice.among(8, this::effect);
        exchange(replicas, way);
        return replicas.get(way >> 2);
    }

    private static void exchange(List<Replica> replicas, int way) {
        var source = replicas.get(way & 1);
        var target = replicas.get(way >> 1 & 1);
        if (source != target) target.merge(source);
    }

    /** What the server will know, and then the other one. Which of the two it is makes no difference. */
    private List<Object> effect(int way) {
        var after = replicas.stream().map(Replica::copy).toList();
        exchange(after, way);
        var server = after.get(way >> 2);
        var other = after.get(1 - (way >> 2));
        return List.of(server.versions, server.clock, other.versions, other.clock);
    }

    @Override
    JsonNode read(String client, JsonNode key) {
        return draw().value(key);
    }

    @Override
    void write(String client, JsonNode key, JsonNode value) {
        draw().put(key, value);
    }

    /** Creates no key, whatever is asked. */
    @Override
    void cas(String client, Cas cas) {
        var replica = draw();
        new Cas(cas.key(), cas.from(), cas.to(), false).require(replica.value(cas.key()));
        replica.put(cas.key(), cas.to());
    }

    @Override
    public Map<String, JsonNode> stateAfter(ObjectNode request) {
        var state = new TreeMap<String, JsonNode>();
        for (int i = 0; i < replicas.size(); i++) {
            String replica = "replica" + i;
            replicas.get(i).versions.forEach((key, version) -> state.put(replica + "[" + key + "]", version.value));
        }
        return state;
    }
}
