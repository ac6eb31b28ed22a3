import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import node.Node;
import node.Request;
import node.RpcError;

final class MyNode extends Node {
    record Topology(Map<String, List<String>> topology) implements Request<TopologyOk> {}

    record TopologyOk() {}

    record Broadcast(int message) implements Request<BroadcastOk> {}

    record BroadcastOk() {}

    record Read() implements Request<ReadOk> {}

    record ReadOk(Collection<Integer> messages) {}

    record Gossip(List<Integer> values) implements Request<GossipOk> {}

    record GossipOk() {}

    private final Set<Integer> seen = new HashSet<>();
    private final Map<String, Set<Integer>> pending = new HashMap<>();

    MyNode() {
        on(Topology.class, r -> new TopologyOk());
        on(Read.class, r -> new ReadOk(seen));
        whenInitialised(() -> {
            Set<Integer> empty = new HashSet<>();
            for (String p : peers()) {
                pending.put(p, empty);
                every(Duration.ofMillis(200), () -> flush(p));
            }
        });
        on(Broadcast.class, r -> {
            seen.add(r.message());
            for (String p : peers()) {
                pending.get(p).add(r.message());
            }
            return new BroadcastOk();
        });
        on(Gossip.class, g -> {
            seen.addAll(g.values());
            return new GossipOk();
        });
    }

    private void flush(String p) {
        List<Integer> batch = new ArrayList<>(pending.get(p));
        if (batch.isEmpty()) {
            return;
        }
        try {
            rpc(p, new Gossip(batch));
            pending.get(p).removeAll(batch);
        } catch (RpcError e) {
            log("will retry " + p);
        }
    }

    void main() {
        serve();
    }
}
