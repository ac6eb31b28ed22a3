///usr/bin/env jbang "$0" "$@" ; exit $?
//SOURCES ../../../shared/node/*.java
//SOURCES parts/SeenValuesNode.java
//MAIN BroadcastNode

import node.Request;
import tools.jackson.databind.JsonNode;

/** Tells one peer after the other, until one does not answer. */
final class BroadcastNode extends SeenValuesNode {
    record Tell(JsonNode value) implements Request<TellOk> {}

    record TellOk() {}

    BroadcastNode() {
        on(Broadcast.class, m -> {
            seen.add(m.message());
            go(() -> peers().forEach(peer -> rpc(peer, new Tell(m.message())))); // blamed
            return new BroadcastOk();
        });
        on(Tell.class, m -> {
            seen.add(m.value());
            return new TellOk();
        });
    }
}
