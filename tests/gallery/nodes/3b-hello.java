///usr/bin/env jbang "$0" "$@" ; exit $?
//SOURCES ../../../shared/node/*.java
//SOURCES parts/ReceivingNode.java
//MAIN BroadcastNode

// run: 3b
// caught for: phantom
// told: read -1, which no client sent
// seeds: 5
// look-alike: challenges/3b.java

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.LongNode;

/** A node greets its peers when it begins, by the message that is there for values; so they take the greeting for a value. */
final class BroadcastNode extends ReceivingNode {
    private static final JsonNode HELLO = LongNode.valueOf(-1);

    BroadcastNode() {
        whenInitialised(() -> peers().forEach(peer -> send(peer, new Deliver(HELLO))));
        on(Broadcast.class, m -> {
            if (seen.add(m.message())) for (var peer : peers()) send(peer, new Deliver(m.message()));
            return new BroadcastOk();
        });
    }
}
