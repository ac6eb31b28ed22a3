///usr/bin/env jbang "$0" "$@" ; exit $?
//SOURCES ../../../shared/node/*.java
//SOURCES parts/BaseBroadcastNode.java
//MAIN BroadcastNode

// run: 3b
// caught for: lost
// seeds: 5
// look-alike: challenges/3b.java

import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import node.Request;
import tools.jackson.databind.JsonNode;

/** The answer to reads is made once and kept until a client broadcasts here. What other nodes tell does not make it anew. */
final class BroadcastNode extends BaseBroadcastNode {
    record Deliver(JsonNode message) implements Request<DeliverOk> {}

    record DeliverOk() {}

    private final Set<JsonNode> seen = new LinkedHashSet<>();
    private ReadOk answer = new ReadOk(List.of());

    BroadcastNode() {
        on(Read.class, m -> answer); // blamed
        on(Broadcast.class, m -> {
            if (seen.add(m.message())) peers().forEach(peer -> send(peer, m.message()));
            answer = new ReadOk(List.copyOf(seen));
            return new BroadcastOk();
        });
        on(Deliver.class, m -> {
            seen.add(m.message()); // blamed
            return new DeliverOk();
        });
    }

    private void send(String peer, JsonNode message) {
        go(() -> retry(() -> rpc(peer, new Deliver(message))));
    }
}
