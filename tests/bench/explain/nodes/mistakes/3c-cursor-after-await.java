import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import node.Node;
import node.Request;

public class CursorBroadcast extends Node {
    record Topology() implements Request<TopologyOk> {}

    record TopologyOk() {}

    record Broadcast(int message) implements Request<BroadcastOk> {}

    record BroadcastOk() {}

    record Read() implements Request<ReadOk> {}

    record ReadOk(List<Integer> messages) {}

    record Push(List<Integer> values) implements Request<PushOk> {}

    record PushOk() {}

    final Set<Integer> seen = new TreeSet<>();
    final List<Integer> mine = new ArrayList<>();
    final Map<String, Integer> sentUpTo = new HashMap<>();

    CursorBroadcast() {
        on(Topology.class, req -> new TopologyOk());
        on(Read.class, req -> new ReadOk(new ArrayList<>(seen)));
        on(Broadcast.class, req -> {
            if (seen.add(req.message())) {
                mine.add(req.message());
            }
            return new BroadcastOk();
        });
        on(Push.class, req -> {
            seen.addAll(req.values());
            return new PushOk();
        });
        whenInitialised(() -> {
            for (String peer : peers()) {
                every(Duration.ofMillis(200), () -> pushTo(peer));
            }
        });
    }

    void pushTo(String peer) {
        int from = sentUpTo.getOrDefault(peer, 0);
        if (from == mine.size()) {
            return;
        }
        List<Integer> batch = new ArrayList<>(mine.subList(from, mine.size()));
        retry(() -> rpc(peer, new Push(batch)));
        sentUpTo.put(peer, mine.size());
    }

    public static void main(String[] args) {
        new CursorBroadcast().serve();
    }
}
