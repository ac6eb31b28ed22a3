///usr/bin/env jbang "$0" "$@" ; exit $?
//SOURCES ../../../shared/node/*.java
//SOURCES parts/SeenValuesNode.java
//MAIN BroadcastNode

import kv.Kv;
import node.Request;
import tools.jackson.databind.JsonNode;

/** Who is told a value counts that in a store first, and does not reckon with another who is quicker. */
final class BroadcastNode extends SeenValuesNode {
    record Deliver(JsonNode message) implements Request<DeliverOk> {}

    record DeliverOk() {}

    record Cas(String key, long from, long to, boolean createIfNotExists) implements Request<CasOk> {}

    record CasOk() {}

    private final Kv<Long> counts = new Kv<>(this, Kv.LIN, Long.class);

    BroadcastNode() {
        on(Broadcast.class, m -> {
            seen.add(m.message());
            for (var peer : peers()) go(() -> rpc(peer, new Deliver(m.message())));
            return new BroadcastOk();
        });
        on(Deliver.class, m -> {
            long count = counts.read("delivered").orElse(0L);
            rpc(Kv.LIN, new Cas("delivered", count, count + 1, true)); // blamed
            seen.add(m.message());
            return new DeliverOk();
        });
    }
}
