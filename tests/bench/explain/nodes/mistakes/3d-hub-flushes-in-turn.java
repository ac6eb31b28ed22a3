import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import node.Node;
import node.Request;
import node.RpcError;

public class Hub extends Node {
    record Topology() implements Request<TopologyOk> {}

    record TopologyOk() {}

    record Broadcast(int message) implements Request<BroadcastOk> {}

    record BroadcastOk() {}

    record Read() implements Request<ReadOk> {}

    record ReadOk(List<Integer> messages) {}

    record Batch(List<Integer> values) implements Request<BatchOk> {}

    record BatchOk() {}

    final Set<Integer> seen = new TreeSet<>();
    final Map<String, Set<Integer>> outbox = new TreeMap<>();

    Hub() {
        on(Topology.class, req -> new TopologyOk());
        on(Read.class, req -> new ReadOk(new ArrayList<>(seen)));
        on(Broadcast.class, (req, from) -> {
            learn(req.message(), from);
            return new BroadcastOk();
        });
        on(Batch.class, (req, from) -> {
            for (int v : req.values()) {
                learn(v, from);
            }
            return new BatchOk();
        });
        every(Duration.ofMillis(50), () -> {
            for (String peer : links()) {
                flush(peer);
            }
        });
    }

    List<String> links() {
        String hub = nodes().get(0);
        return id().equals(hub) ? peers() : List.of(hub);
    }

    void learn(int value, String from) {
        if (!seen.add(value)) {
            return;
        }
        for (String peer : links()) {
            if (!peer.equals(from)) {

                outbox.computeIfAbsent(peer, p -> new TreeSet<>()).add(value);
            }
        }
    }

    void flush(String peer) {
        Set<Integer> values = outbox.remove(peer);
        if (values == null) {
            return;
        }
        try {
            rpc(peer, new Batch(new ArrayList<>(values)));
        } catch (RpcError e) {
            outbox.computeIfAbsent(peer, p -> new TreeSet<>()).addAll(values);
        }
    }

    public static void main(String[] args) {
        new Hub().serve();
    }
}
