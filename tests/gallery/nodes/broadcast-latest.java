///usr/bin/env jbang "$0" "$@" ; exit $?
//SOURCES ../../../shared/node/*.java
//SOURCES parts/SeenValuesNode.java
//MAIN BroadcastNode

import node.Request;
import tools.jackson.databind.JsonNode;

/** Tells each peer the latest value until it has it. By then the latest may be another. */
final class BroadcastNode extends SeenValuesNode {
    record Latest(JsonNode value) implements Request<LatestOk> {}

    record LatestOk() {}

    private JsonNode latest;

    BroadcastNode() {
        on(Broadcast.class, m -> {
            latest = m.message(); // blamed
            seen.add(latest);
            for (var peer : peers()) go(() -> retry(() -> rpc(peer, new Latest(latest)))); // blamed
            return new BroadcastOk();
        });
        on(Latest.class, m -> {
            seen.add(m.value());
            return new LatestOk();
        });
    }
}
