import java.time.Duration;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import node.Node;
import node.Notice;
import node.Request;

final class MyNode extends Node {
    record Topology(Map<String, List<String>> topology) implements Request<TopologyOk> {}

    record TopologyOk() {}

    record Broadcast(int message) implements Request<BroadcastOk> {}

    record BroadcastOk() {}

    record Read() implements Request<ReadOk> {}

    record ReadOk(Collection<Integer> messages) {}

    record Gossip(Set<Integer> values) implements Notice {}

    private static final int INTERVAL = 300;
    private final Set<Integer> seen = new HashSet<>();

    MyNode() {
        on(Topology.class, r -> new TopologyOk());
        on(Read.class, r -> new ReadOk(seen));
        on(Broadcast.class, r -> {
            seen.add(r.message());
            return new BroadcastOk();
        });
        on(Gossip.class, g -> {
            seen.addAll(g.values());
        });
        whenInitialised(() -> every(Duration.ofSeconds(INTERVAL), this::gossip));
    }

    private void gossip() {
        List<String> targets = id().equals("n0") ? peers() : List.of("n0");
        for (String p : targets) {
            send(p, new Gossip(seen));
        }
    }

    void main() {
        serve();
    }
}
