//SOURCES ../../../../shared/node/*.java
//MAIN Stage3c

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import node.Node;
import node.Notice;
import node.Request;
import tools.jackson.databind.JsonNode;

/** The value 0 leaves its bucket's digest unchanged, so no peer repairs its loss. */
final class Stage3c extends Node {
    record Topology() implements Request<TopologyOk> {}

    record TopologyOk() {}

    record Broadcast(JsonNode message) implements Request<BroadcastOk> {}

    record BroadcastOk() {}

    record Read() implements Request<ReadOk> {}

    record ReadOk(Set<JsonNode> messages) {}

    record Gossip(List<JsonNode> values) implements Notice {}

    record Digests(List<Long> buckets) implements Notice {}

    private static final int BUCKETS = 16;

    private final Set<JsonNode> seen = new LinkedHashSet<>();

    Stage3c() {
        on(Topology.class, request -> new TopologyOk());
        on(Read.class, request -> new ReadOk(seen));
        on(Broadcast.class, request -> {
            seen.add(request.message());
            peers().forEach(peer -> send(peer, new Gossip(List.of(request.message()))));
            return new BroadcastOk();
        });
        on(Gossip.class, gossip -> {
            seen.addAll(gossip.values());
        });
        on(Digests.class, this::repair);
        every(Duration.ofMillis(500), () -> peers().forEach(peer -> send(peer, new Digests(digests()))));
    }

    private static int bucketOf(JsonNode value) {
        return Math.floorMod(value.hashCode(), BUCKETS);
    }

    private List<Long> digests() {
        var digests = new ArrayList<>(Collections.nCopies(BUCKETS, 0L));
        for (var value : seen) {
            int bucket = bucketOf(value);
            digests.set(bucket, digests.get(bucket) ^ value.hashCode());
        }
        return digests;
    }

    private void repair(Digests theirs, String peer) {
        var ours = digests();
        var values = seen.stream()
                .filter(value ->
                        !ours.get(bucketOf(value)).equals(theirs.buckets().get(bucketOf(value))))
                .toList();
        if (!values.isEmpty()) {
            send(peer, new Gossip(values));
        }
    }

    void main() {
        serve();
    }
}
