package bench.steps;

import bench.source.Starter;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import tools.jackson.databind.JsonNode;

/**
 * One shard in one member of a group. Keys and values are objects of the node's own classes, or JSON.
 *
 * @param move the number of the last move that the group took part in
 */
record ShardState(
        int number,
        boolean isOwned,
        long move,
        Map<?, ?> values,
        Map<?, ?> sessions,
        Map<?, ?> prepared,
        Map<?, ?> decisions) {
    static final int COUNT = 6;

    /** Small enough to keep for every index of a log. */
    record Summary(boolean isOwned, long move, int keys, int sessions, int locks, int decisions) {
        @Override
        public String toString() {
            String transactions =
                    locks + decisions == 0 ? "" : ", prepared: %d, decided: %d".formatted(locks, decisions);
            return "%s (move: %d, keys: %d, sessions: %d%s)"
                    .formatted(isOwned ? "owned" : "not owned", move, keys, sessions, transactions);
        }
    }

    /** The result shares the node's maps. A shard that the node does not have is empty. */
    static List<ShardState> allOf(Reflected node, Coverage coverage) {
        Map<?, ?> shards = node.map(Starter.SHARDS);
        var states = new ArrayList<ShardState>(COUNT);
        for (int number = 0; number < COUNT; number++) {
            states.add(of(node, number, new Reflected(shards.get(number)), coverage));
        }
        return states;
    }

    private static ShardState of(Reflected node, int number, Reflected shard, Coverage coverage) {
        boolean isOwned = node.call(Starter.OWNS, number).as(Boolean.class);
        long move = coverage.has(Part.MOVES)
                ? node.call(Starter.CONFIGURATION_OF, number).number(Starter.NUMBER)
                : 0;
        if (shard.target() == null) {
            return new ShardState(number, isOwned, move, Map.of(), Map.of(), Map.of(), Map.of());
        }
        return new ShardState(
                number,
                isOwned,
                move,
                shard.get(Starter.STORE).map(Starter.VALUES),
                shard.get(Starter.SESSIONS).map(Starter.LATEST_BY_SESSION),
                coverage.has(Part.TRANSACTIONS) ? shard.map(Starter.PREPARED) : Map.of(),
                coverage.has(Part.TRANSACTIONS) ? shard.map(Starter.DECISIONS) : Map.of());
    }

    static int numberOf(JsonNode key) {
        return Math.floorMod(key.asLong(key.hashCode()), COUNT);
    }

    ShardState copy() {
        return new ShardState(
                number,
                isOwned,
                move,
                new HashMap<>(values),
                new HashMap<>(sessions),
                new LinkedHashMap<>(prepared),
                new HashMap<>(decisions));
    }

    /** Returns this shard with one decision, and no others. */
    ShardState deciding(String transaction, Enum<?> decision) {
        return new ShardState(number, isOwned, move, values, sessions, prepared, Map.of(transaction, decision));
    }

    Summary summary() {
        return new Summary(isOwned, move, values.size(), sessions.size(), prepared.size(), decisions.size());
    }

    boolean isLockedBy(String transaction) {
        return prepared.containsKey(transaction);
    }

    /** Returns the empty string if there is no decision. */
    String decisionOn(String transaction) {
        return decisions.get(transaction) instanceof Enum<?> decision
                ? decision.name().toUpperCase(Locale.ROOT)
                : "";
    }

    /** Names the parts of the data that differ. The two may come from different class loaders. */
    List<String> differences(ShardState other) {
        var parts = new ArrayList<String>();
        if (!values.equals(other.values)) {
            parts.add("values");
        }
        if (!sessions.equals(other.sessions) && !sequences().equals(other.sequences())) {
            parts.add("sessions");
        }
        if (!prepared.keySet().equals(other.prepared.keySet())) {
            parts.add("locks");
        }
        if (!decisions.keySet().equals(other.decisions.keySet())) {
            parts.add("decisions");
        }
        return parts;
    }

    private Map<String, Long> sequences() {
        var sequences = new HashMap<String, Long>();
        sessions.forEach(
                (session, latest) -> sequences.put(session.toString(), new Reflected(latest).number(Starter.SEQUENCE)));
        return sequences;
    }
}
