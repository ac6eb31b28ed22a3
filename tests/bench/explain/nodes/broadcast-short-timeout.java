///usr/bin/env jbang "$0" "$@" ; exit $?
//SOURCES ../../../../shared/node/*.java
//SOURCES ../../../gallery/nodes/parts/SeenValuesNode.java
//MAIN BroadcastNode

import java.time.Duration;
import node.Request;
import tools.jackson.databind.JsonNode;

/** Each attempt times out before its reply can arrive. */
final class BroadcastNode extends SeenValuesNode {
    record Deliver(JsonNode message) implements Request<DeliverOk> {}

    record DeliverOk() {}

    BroadcastNode() {
        on(Broadcast.class, request -> {
            seen.add(request.message());
            for (String peer : peers()) {
                go(() -> retry(() -> rpc(peer, new Deliver(request.message()), Duration.ofMillis(150))));
            }
            return new BroadcastOk();
        });
        on(Deliver.class, request -> {
            seen.add(request.message());
            return new DeliverOk();
        });
    }
}
