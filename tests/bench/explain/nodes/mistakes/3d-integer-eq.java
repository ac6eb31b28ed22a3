// cause: Integer == in removeIf: acks for values above 127 never match, so those values are resent every second for
// ever (too many messages).

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import node.Node;
import node.Notice;
import node.Request;

public class Star extends Node {
    record Topology() implements Request<TopologyOk> {}

    record TopologyOk() {}

    record Broadcast(Integer message) implements Request<BroadcastOk> {}

    record BroadcastOk() {}

    record Read() implements Request<ReadOk> {}

    record ReadOk(Set<Integer> messages) {}

    record Tell(Integer value) implements Notice {}

    record Heard(Integer value) implements Notice {}

    static class Unacked {
        String to;
        Integer value;
        long sentAt;
    }

    final Set<Integer> seen = new HashSet<>();
    final Map<String, List<Unacked>> unacked = new TreeMap<>();

    Star() {
        on(Topology.class, t -> new TopologyOk());
        on(Read.class, r -> new ReadOk(seen));
        on(Broadcast.class, b -> {
            seen.add(b.message());
            for (String p : peers()) {
                Unacked u = new Unacked();
                u.to = p;
                u.value = b.message();
                unacked.computeIfAbsent(p, k -> new ArrayList<>()).add(u);
                transmit(u);
            }
            return new BroadcastOk();
        });
        on(Tell.class, (Tell t, String from) -> {
            seen.add(t.value());
            send(from, new Heard(t.value()));
        });
        on(Heard.class, (Heard h, String from) -> {
            unacked.get(from).removeIf(u -> u.value == h.value());
        });
        every(Duration.ofSeconds(1), () -> {
            for (List<Unacked> list : unacked.values()) {

                for (Unacked u : list) {
                    if (now().toEpochMilli() - u.sentAt > 900) {
                        transmit(u);
                    }
                }
            }
        });
    }

    void transmit(Unacked u) {
        u.sentAt = now().toEpochMilli();
        send(u.to, new Tell(u.value));
    }

    public static void main(String[] args) {
        new Star().serve();
    }
}
