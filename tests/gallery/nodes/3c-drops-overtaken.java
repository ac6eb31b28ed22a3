///usr/bin/env jbang "$0" "$@" ; exit $?
//SOURCES ../../../shared/node/*.java
//SOURCES parts/SeenValuesNode.java
//MAIN BroadcastNode

// run: 3c
// caught for: lost
// seeds: 5
// look-alike: challenges/3c.java

import java.util.HashMap;
import java.util.Map;
import node.Request;
import tools.jackson.databind.JsonNode;

/**
 * Each sender numbers its messages, and one with a lower number than the last is taken for a repetition: so is the one that was
 * lost and is sent again after the next has come.
 */
final class BroadcastNode extends SeenValuesNode {
    record Deliver(int number, JsonNode message) implements Request<DeliverOk> {}

    record DeliverOk() {}

    private final Map<String, Integer> last = new HashMap<>(); // by sender
    private int sent;

    BroadcastNode() {
        on(Broadcast.class, m -> {
            var deliver = new Deliver(++sent, m.message());
            if (seen.add(m.message())) peers().forEach(peer -> go(() -> retry(() -> rpc(peer, deliver))));
            return new BroadcastOk();
        });
        on(Deliver.class, (m, from) -> {
            if (m.number() > last.getOrDefault(from, 0)) {
                last.put(from, m.number());
                seen.add(m.message());
            }
            return new DeliverOk(); // blamed
        });
    }
}
