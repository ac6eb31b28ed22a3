///usr/bin/env jbang "$0" "$@" ; exit $?
//SOURCES ../../../shared/node/*.java
//SOURCES parts/SeenValuesNode.java
//MAIN BroadcastNode

import java.util.HashMap;
import java.util.Map;
import node.Request;
import tools.jackson.databind.JsonNode;

/** A node counts what it hears from each peer, and has no count for any yet; no client hears of the exception. */
final class BroadcastNode extends SeenValuesNode {
    record Tell(JsonNode value) implements Request<TellOk> {}

    record TellOk() {}

    private final Map<String, Integer> heard = new HashMap<>();

    BroadcastNode() {
        on(Broadcast.class, m -> {
            seen.add(m.message());
            for (var peer : peers()) go(() -> rpc(peer, new Tell(m.message())));
            return new BroadcastOk();
        });
        on(Tell.class, (m, from) -> {
            seen.add(m.value());
            heard.put(from, heard.get(from) + 1); // blamed
            return new TellOk();
        });
    }
}
