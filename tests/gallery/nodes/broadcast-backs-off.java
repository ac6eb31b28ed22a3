///usr/bin/env jbang "$0" "$@" ; exit $?
//JAVA 25+
//DEPS tools.jackson.core:jackson-databind:3.3.0
//SOURCES ../../../shared/node/*.java
//SOURCES messages/BroadcastMessages.java
//MAIN BroadcastNode

import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.Set;
import node.Node;
import node.Notice;
import tools.jackson.databind.JsonNode;

/** Nobody gives up here: a node waits ten times as long after each attempt, and the next would come after the end of the run. */
final class BroadcastNode extends Node implements BroadcastMessages {
    record Deliver(JsonNode message) implements Notice {}

    private final Set<JsonNode> seen = new LinkedHashSet<>();

    BroadcastNode() {
        on(Topology.class, m -> new TopologyOk());
        on(Read.class, m -> new ReadOk(seen));
        on(Broadcast.class, m -> {
            seen.add(m.message());
            peers().forEach(peer -> deliver(peer, m.message(), Duration.ofMillis(200)));
            return new BroadcastOk();
        });
        on(Deliver.class, m -> {
            seen.add(m.message());
        });
    }

    private void deliver(String peer, JsonNode message, Duration pause) {
        send(peer, new Deliver(message));
        go(() -> {
            sleep(pause);
            deliver(peer, message, pause.multipliedBy(10));
        });
    }

    void main() {
        serve();
    }
}
