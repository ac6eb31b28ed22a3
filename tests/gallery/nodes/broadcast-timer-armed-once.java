///usr/bin/env jbang "$0" "$@" ; exit $?
//SOURCES ../../../shared/node/*.java
//SOURCES parts/SeenValuesNode.java
//MAIN BroadcastNode

import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.Set;
import node.Notice;
import tools.jackson.databind.JsonNode;

/** The first value sets a timer that sends all that came until then, and no other value sets it again. */
final class BroadcastNode extends SeenValuesNode {
    record Deliver(Set<JsonNode> messages) implements Notice {}

    private final Set<JsonNode> batch = new LinkedHashSet<>();
    private boolean isArmed;

    BroadcastNode() {
        on(Broadcast.class, m -> {
            seen.add(m.message());
            batch.add(m.message()); // blamed
            if (!isArmed) after(Duration.ofMillis(100), this::flush);
            isArmed = true;
            return new BroadcastOk();
        });
        on(Deliver.class, m -> {
            seen.addAll(m.messages());
        });
    }

    private void flush() {
        for (var peer : peers()) send(peer, new Deliver(batch));
        batch.clear(); // blamed
    }
}
