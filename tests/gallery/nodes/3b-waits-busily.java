///usr/bin/env jbang "$0" "$@" ; exit $?
//SOURCES ../../../shared/node/*.java
//SOURCES parts/SeenValuesNode.java
//MAIN BroadcastNode

// run: 3b
// caught for: node failure
// told: n\d seems to be in an infinite loop, at 3b-waits-busily.java:\d+
// seeds: 1
// look-alike: challenges/3b.java

import node.Notice;
import tools.jackson.databind.JsonNode;

/** The handler turns in circles until acknowledgements have come. They cannot: one handler runs at a time, and it is this one. */
final class BroadcastNode extends SeenValuesNode {
    record Deliver(JsonNode message) implements Notice {}

    record Acknowledge() implements Notice {}

    private int missing;

    BroadcastNode() {
        on(Broadcast.class, m -> {
            seen.add(m.message());
            missing = peers().size();
            for (var peer : peers()) send(peer, new Deliver(m.message()));
            while (missing > 0) Thread.onSpinWait();
            return new BroadcastOk();
        });
        on(Deliver.class, (m, from) -> {
            seen.add(m.message());
            send(from, new Acknowledge());
        });
        on(Acknowledge.class, m -> {
            missing--;
        });
    }
}
