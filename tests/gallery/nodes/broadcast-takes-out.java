///usr/bin/env jbang "$0" "$@" ; exit $?
//SOURCES ../../../shared/node/*.java
//SOURCES parts/SeenValuesNode.java
//MAIN BroadcastNode

import node.Notice;
import tools.jackson.databind.JsonNode;

/** Sends to all nodes, itself too. What comes a second time is taken out. */
final class BroadcastNode extends SeenValuesNode {
    record Deliver(JsonNode message) implements Notice {}

    BroadcastNode() {
        on(Broadcast.class, m -> {
            for (var node : nodes()) send(node, new Deliver(m.message()));
            return new BroadcastOk();
        });
        on(Deliver.class, m -> {
            if (!seen.add(m.message())) seen.remove(m.message());
        });
    }
}
