//SOURCES ../../../../shared/node/*.java
//MAIN Stage3e

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import node.Node;
import node.Notice;
import node.Request;

/** The receiver acknowledges a batch that it dropped because an earlier one was missing. */
final class Stage3e extends Node {
    record Topology() implements Request<TopologyOk> {}

    record TopologyOk() {}

    record Broadcast(long message) implements Request<BroadcastOk> {}

    record BroadcastOk() {}

    record Read() implements Request<ReadOk> {}

    record ReadOk(Collection<Long> messages) {}

    record Batch(int number, List<Long> values) implements Notice {}

    record Done(int upTo) implements Notice {}

    private final Set<Long> seen = new TreeSet<>();
    private final List<Long> fresh = new ArrayList<>();
    private final List<Batch> batches = new ArrayList<>();
    private final Map<String, Integer> confirmed = new HashMap<>();
    private final Map<String, Integer> processed = new HashMap<>();

    Stage3e() {
        on(Topology.class, request -> new TopologyOk());
        on(Read.class, request -> new ReadOk(seen));
        on(Broadcast.class, request -> {
            if (seen.add(request.message())) {
                fresh.add(request.message());
            }
            return new BroadcastOk();
        });
        on(Batch.class, (batch, from) -> {
            int last = processed.getOrDefault(from, 0);
            if (batch.number() == last + 1) {
                seen.addAll(batch.values());
            }
            processed.put(from, Math.max(last, batch.number()));
        });
        on(Done.class, (done, from) -> {
            confirmed.merge(from, done.upTo(), Math::max);
        });
        every(Duration.ofMillis(900), () -> {
            if (fresh.isEmpty()) {
                return;
            }
            var batch = new Batch(batches.size() + 1, List.copyOf(fresh));
            fresh.clear();
            batches.add(batch);
            peers().forEach(peer -> send(peer, batch));
        });
        every(Duration.ofSeconds(3), () -> processed.forEach((origin, upTo) -> send(origin, new Done(upTo))));
        every(Duration.ofMillis(3300), this::resend);
    }

    private void resend() {
        for (var peer : peers()) {
            var missing = List.copyOf(batches.subList(confirmed.getOrDefault(peer, 0), batches.size()));
            go(() -> {
                for (var batch : missing) {
                    send(peer, batch);
                    sleep(Duration.ofMillis(20));
                }
            });
        }
    }

    void main() {
        serve();
    }
}
