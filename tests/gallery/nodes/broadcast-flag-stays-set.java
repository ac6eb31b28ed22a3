///usr/bin/env jbang "$0" "$@" ; exit $?
//SOURCES ../../../shared/node/*.java
//SOURCES parts/SeenValuesNode.java
//MAIN BroadcastNode

import java.time.Duration;
import java.util.HashSet;
import java.util.Set;
import node.Request;
import tools.jackson.databind.JsonNode;

/** A peer that is being told is not told anew until it has answered, also where no answer comes. */
final class BroadcastNode extends SeenValuesNode {
    record Deliver(Set<JsonNode> messages) implements Request<DeliverOk> {}

    record DeliverOk() {}

    private final Set<String> sending = new HashSet<>();

    BroadcastNode() {
        on(Broadcast.class, m -> {
            seen.add(m.message());
            return new BroadcastOk();
        });
        on(Deliver.class, m -> {
            seen.addAll(m.messages());
            return new DeliverOk();
        });
        every(Duration.ofMillis(200), () -> peers().forEach(peer -> go(() -> tell(peer))));
    }

    private void tell(String peer) {
        if (!sending.add(peer)) return; // blamed
        rpc(peer, new Deliver(seen)); // blamed
        sending.remove(peer);
    }
}
