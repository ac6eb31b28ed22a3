///usr/bin/env jbang "$0" "$@" ; exit $?
//SOURCES ../../../shared/node/*.java
//SOURCES parts/BaseBroadcastNode.java
//MAIN BroadcastNode

import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.Set;
import node.Notice;
import tools.jackson.databind.JsonNode;

/** Takes what another has for all there is. */
final class BroadcastNode extends BaseBroadcastNode {
    record All(Set<JsonNode> values) implements Notice {}

    private Set<JsonNode> seen = new LinkedHashSet<>();

    BroadcastNode() {
        on(Read.class, m -> new ReadOk(seen));
        on(Broadcast.class, m -> {
            seen.add(m.message());
            return new BroadcastOk();
        });
        on(All.class, m -> {
            if (!m.values().isEmpty()) seen = new LinkedHashSet<>(m.values()); // blamed
        });
        every(Duration.ofMillis(500), () -> peers().forEach(peer -> send(peer, new All(seen))));
    }
}
