///usr/bin/env jbang "$0" "$@" ; exit $?
//SOURCES ../../../shared/node/*.java
//SOURCES parts/SeenValuesNode.java
//MAIN BroadcastNode

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import node.Request;
import tools.jackson.databind.JsonNode;

/**
 * Each node has a log of what its clients told it, and feeds it to every other one. The answer says how many values
 * have come from here in all, and that is where the next message begins.
 */
final class BroadcastNode extends SeenValuesNode {
    record Deliver(List<JsonNode> messages) implements Request<DeliverOk> {}

    record DeliverOk(int received) {}

    private final List<JsonNode> log = new ArrayList<>();
    private final Map<String, Integer> received = new HashMap<>(); // how many values have come from each peer

    BroadcastNode() {
        whenInitialised(() -> peers().forEach(peer -> go(() -> feed(peer))));
        on(Broadcast.class, m -> {
            if (seen.add(m.message())) log.add(m.message());
            return new BroadcastOk();
        });
        on(Deliver.class, (m, from) -> {
            seen.addAll(m.messages());
            return new DeliverOk(received.merge(from, m.messages().size(), Integer::sum));
        });
    }

    private void feed(String peer) {
        int position = 0;
        while (true) {
            if (position < log.size()) {
                var news = List.copyOf(log.subList(position, log.size()));
                position = retry(() -> rpc(peer, new Deliver(news))).received();
            } else {
                sleep(Duration.ofMillis(50));
            }
        }
    }
}
