import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.LinkedHashSet;
import java.util.Set;
import node.Node;
import node.Notice;
import node.Request;

/** Passes on two values per second. Five of these keep up with 20 requests per second, of which half are reads. */
final class TrickleNode extends Node {
    record Topology() implements Request<TopologyOk> {}

    record TopologyOk() {}

    record Broadcast(long message) implements Request<BroadcastOk> {}

    record BroadcastOk() {}

    record Read() implements Request<ReadOk> {}

    record ReadOk(Set<Long> messages) {}

    record Gossip(long value) implements Notice {}

    private final Set<Long> seen = new LinkedHashSet<>();
    private final Deque<Long> outbox = new ArrayDeque<>();

    TrickleNode() {
        on(Topology.class, _ -> new TopologyOk());
        on(Read.class, _ -> new ReadOk(seen));
        on(Broadcast.class, request -> {
            seen.add(request.message());
            outbox.add(request.message());
            return new BroadcastOk();
        });
        on(Gossip.class, gossip -> seen.add(gossip.value()));
        every(Duration.ofMillis(500), this::passOneOn);
    }

    private void passOneOn() {
        if (!outbox.isEmpty()) {
            var gossip = new Gossip(outbox.remove());
            peers().forEach(peer -> send(peer, gossip));
        }
    }

    void main() {
        serve();
    }
}
