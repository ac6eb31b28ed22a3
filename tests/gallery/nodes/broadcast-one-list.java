///usr/bin/env jbang "$0" "$@" ; exit $?
//SOURCES ../../../shared/node/*.java
//SOURCES parts/BaseBroadcastNode.java
//MAIN BroadcastNode

import java.util.ArrayList;
import java.util.List;
import kv.Kv;
import tools.jackson.core.type.TypeReference;
import tools.jackson.databind.JsonNode;

/** All nodes keep all values in one list in lin-kv: each reads it, adds its own, and writes it back. */
final class BroadcastNode extends BaseBroadcastNode {
    private final Kv<List<JsonNode>> kv = new Kv<>(this, Kv.LIN, new TypeReference<>() {});

    BroadcastNode() {
        on(Read.class, m -> new ReadOk(kv.read("all").orElse(List.of())));
        on(Broadcast.class, m -> {
            var all = new ArrayList<>(kv.read("all").orElse(List.of()));
            all.add(m.message());
            kv.write("all", all);
            return new BroadcastOk();
        });
    }
}
