///usr/bin/env jbang "$0" "$@" ; exit $?
//SOURCES ../../../shared/node/*.java
//SOURCES parts/ReceivingNode.java
//MAIN BroadcastNode

// run: 3c --node-count 2
// caught for: lost
// seeds: 50
// look-alike: challenges/3c.java

import java.time.Duration;
import java.util.List;
import node.Request;
import tools.jackson.databind.JsonNode;

/**
 * Values are sent once, and every second a node asks another how many values it has and fetches them where there are more. Of
 * two that miss one each both have as many as the other, and nothing happens.
 */
final class BroadcastNode extends ReceivingNode {
    record Compare(int size) implements Request<CompareOk> {}

    record CompareOk(List<JsonNode> messages) {}

    BroadcastNode() {
        on(Broadcast.class, m -> {
            if (seen.add(m.message())) for (var peer : peers()) send(peer, new Deliver(m.message()));
            return new BroadcastOk();
        });
        on(Compare.class, m -> new CompareOk(m.size() < seen.size() ? List.copyOf(seen) : List.of())); // blamed
        every(Duration.ofSeconds(1), () -> {
            var peer = peers().get(random().nextInt(peers().size()));
            seen.addAll(rpc(peer, new Compare(seen.size())).messages()); // blamed
        });
    }
}
