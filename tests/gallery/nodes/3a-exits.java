///usr/bin/env jbang "$0" "$@" ; exit $?
//SOURCES ../../../shared/node/*.java
//SOURCES parts/GalleryNode.java
//SOURCES messages/BroadcastMessages.java
//MAIN BroadcastNode

// run: 3a
// caught for: node failure
// told: exited the process with code 1
// seeds: 1
// look-alike: challenges/3a.java

import java.util.LinkedHashSet;
import java.util.Set;
import tools.jackson.databind.JsonNode;

/** An error handler that ends the process takes all clients with it, and here for nothing: a missing topology is no error. */
final class BroadcastNode extends GalleryNode implements BroadcastMessages {
    private final Set<JsonNode> seen = new LinkedHashSet<>();

    BroadcastNode() {
        on(Topology.class, m -> {
            if (m.topology().get(id()).isEmpty()) {
                log("nobody to talk to");
                System.exit(1);
            }
            return new TopologyOk();
        });
        on(Read.class, m -> new ReadOk(seen));
        on(Broadcast.class, m -> {
            seen.add(m.message());
            return new BroadcastOk();
        });
    }
}
