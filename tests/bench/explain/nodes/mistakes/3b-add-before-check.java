import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import node.Node;
import node.Notice;
import node.Request;

final class Flood extends Node {
    record Topology(Map<String, List<String>> topology) implements Request<TopologyOk> {}

    record TopologyOk() {}

    record Broadcast(int message) implements Request<BroadcastOk> {}

    record BroadcastOk() {}

    record Read() implements Request<ReadOk> {}

    record ReadOk(Collection<Integer> messages) {}

    record Rumour(int value) implements Notice {}

    private final Set<Integer> values = new HashSet<>();
    private final List<String> neighbours = new ArrayList<>();

    Flood() {
        on(Topology.class, t -> {
            neighbours.addAll(t.topology().get(id()));
            return new TopologyOk();
        });
        on(Read.class, r -> new ReadOk(values.stream().sorted().toList()));
        on(Broadcast.class, (b, from) -> {
            relay(b.message(), from);
            return new BroadcastOk();
        });
        on(Rumour.class, (rumour, from) -> {
            values.add(rumour.value());
            relay(rumour.value(), from);
        });
    }

    private void relay(int value, String from) {
        if (values.contains(value)) {
            return;
        }
        values.add(value);
        neighbours.stream().filter(n -> !n.equals(from)).forEach(n -> send(n, new Rumour(value)));
    }

    void main() {
        serve();
    }
}
