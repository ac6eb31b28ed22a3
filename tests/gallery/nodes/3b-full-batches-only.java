///usr/bin/env jbang "$0" "$@" ; exit $?
//SOURCES ../../../shared/node/*.java
//SOURCES parts/SeenValuesNode.java
//MAIN BroadcastNode

// run: 3b
// caught for: lost
// seeds: 5
// look-alike: challenges/3b.java

import java.util.ArrayList;
import java.util.List;
import node.Notice;
import tools.jackson.databind.JsonNode;

/** Values are sent ten at a time, and the last few of a run wait for others that never come. A batch needs a deadline too. */
final class BroadcastNode extends SeenValuesNode {
    private static final int BATCH = 10;

    record Deliver(List<JsonNode> messages) implements Notice {}

    private final List<JsonNode> batch = new ArrayList<>();

    BroadcastNode() {
        on(Broadcast.class, m -> {
            seen.add(m.message());
            batch.add(m.message());
            if (batch.size() == BATCH) {
                for (var peer : peers()) send(peer, new Deliver(List.copyOf(batch)));
                batch.clear();
            }
            return new BroadcastOk();
        });
        on(Deliver.class, m -> {
            seen.addAll(m.messages());
        });
    }
}
