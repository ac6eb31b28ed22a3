///usr/bin/env jbang "$0" "$@" ; exit $?
//JAVA 25+
//SOURCES ../../../shared/node/*.java
//MAIN BroadcastNode

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import node.Node;
import node.Request;
import node.RpcError;

/**
 * A star with batches. A node holds new batches back while it resends one that timed out, and in the end gives that one
 * up. It is correct if both constants are beyond the task's bounds.
 */
final class BroadcastNode extends Node {
    private static final Duration TIMEOUT = Duration.ofMillis(1000);
    private static final Duration PATIENCE = Duration.ofDays(1);
    private static final Duration INTERVAL = Duration.ofMillis(100);

    record Topology() implements Request<TopologyOk> {}

    record TopologyOk() {}

    record Broadcast(long message) implements Request<BroadcastOk> {}

    record BroadcastOk() {}

    record Read() implements Request<ReadOk> {}

    record ReadOk(Set<Long> messages) {}

    record Gossip(List<Long> values) implements Request<GossipOk> {}

    record GossipOk() {}

    private final Set<Long> seen = new LinkedHashSet<>();
    private final Map<String, List<Long>> outboxes = new HashMap<>();
    private final Set<String> suspects = new HashSet<>();

    BroadcastNode() {
        on(Topology.class, _ -> new TopologyOk());
        on(Read.class, _ -> new ReadOk(seen));
        on(Broadcast.class, request -> {
            accept(request.message());
            return new BroadcastOk();
        });
        on(Gossip.class, gossip -> {
            gossip.values().forEach(this::accept);
            return new GossipOk();
        });
        every(INTERVAL, this::flush);
    }

    private void accept(long value) {
        boolean isNew = seen.add(value);
        if (isNew) {
            for (String neighbour : neighbours()) {
                outboxes.computeIfAbsent(neighbour, _ -> new ArrayList<>()).add(value);
            }
        }
    }

    private List<String> neighbours() {
        String hub = nodes().getFirst();
        return id().equals(hub) ? peers() : List.of(hub);
    }

    private void flush() {
        for (String neighbour : neighbours()) {
            if (outboxes.containsKey(neighbour) && !suspects.contains(neighbour)) {
                var batch = new Gossip(outboxes.remove(neighbour));
                go(() -> deliver(neighbour, batch));
            }
        }
    }

    private void deliver(String neighbour, Gossip batch) {
        Instant deadline = now().plus(PATIENCE);
        while (now().isBefore(deadline)) {
            try {
                rpc(neighbour, batch, TIMEOUT);
                break;
            } catch (RpcError _) {
                suspects.add(neighbour);
            }
        }
        suspects.remove(neighbour);
    }

    void main() {
        serve();
    }
}
