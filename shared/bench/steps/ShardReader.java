package bench.steps;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;

/** Reads the shards of one incarnation. That happens twice per command, so it looks a final field up only once. */
final class ShardReader {
    /** @param areFinal whether this shard object can never have other maps */
    private record Maps(
            Object shard,
            boolean areFinal,
            Map<?, ?> values,
            Map<?, ?> sessions,
            Map<?, ?> prepared,
            Map<?, ?> decisions) {
        static final Maps OF_NO_SHARD = new Maps(null, true, Map.of(), Map.of(), Map.of(), Map.of());

        static Maps of(Reflected shard) {
            Reflected store = shard.get("store");
            Reflected sessions = shard.get("sessions");
            boolean areFinal = SHARD_FIELDS.stream().allMatch(shard::isFinal)
                    && store.isFinal("values")
                    && sessions.isFinal("latestBySession");
            return new Maps(
                    shard.target(),
                    areFinal,
                    store.map("values"),
                    sessions.map("latestBySession"),
                    shard.map("prepared"),
                    shard.map("decisions"));
        }
    }

    private static final List<String> SHARD_FIELDS = List.of("store", "sessions", "prepared", "decisions");

    private final Reflected node;
    private final boolean hasMoves;
    private final List<Maps> known = new ArrayList<>(Collections.nCopies(ShardState.COUNT, Maps.OF_NO_SHARD));

    ShardReader(Reflected node) {
        this.node = node;
        this.hasMoves = node.has("configurations");
    }

    /** The result shares the node's maps. A shard that the node does not have is empty. */
    List<ShardState> read() {
        Map<?, ?> shards = node.map("shards");
        var states = new ArrayList<ShardState>(ShardState.COUNT);
        for (int number = 0; number < ShardState.COUNT; number++) {
            boolean isOwned = node.call("owns", number).as(Boolean.class);
            long move = hasMoves ? node.call("configurationOf", number).number("number") : 0;
            Maps maps = mapsOf(number, shards.get(number));
            states.add(new ShardState(
                    number, isOwned, move, maps.values(), maps.sessions(), maps.prepared(), maps.decisions()));
        }
        return states;
    }

    private Maps mapsOf(int number, Object shard) {
        Maps maps = known.get(number);
        if (maps.shard() != shard || !maps.areFinal()) {
            maps = shard == null ? Maps.OF_NO_SHARD : Maps.of(new Reflected(shard));
            known.set(number, maps);
        }
        return maps;
    }
}
