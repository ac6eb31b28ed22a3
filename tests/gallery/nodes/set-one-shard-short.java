///usr/bin/env jbang "$0" "$@" ; exit $?
//SOURCES ../../../shared/node/*.java
//SOURCES parts/GalleryNode.java
//MAIN SetNode

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import kv.Kv;
import node.Request;
import tools.jackson.core.type.TypeReference;
import tools.jackson.databind.JsonNode;

/** Elements are spread over the keys shard0 to shard3, and a read begins with shard1. */
final class SetNode extends GalleryNode {
    record Add(JsonNode element) implements Request<AddOk> {}

    record AddOk() {}

    record Read() implements Request<ReadOk> {}

    record ReadOk(Collection<JsonNode> value) {}

    private final Kv<List<JsonNode>> kv = new Kv<>(this, Kv.LIN, new TypeReference<>() {});

    SetNode() {
        on(Add.class, m -> {
            var key = "shard" + m.element().asInt() % 4;
            while (true) {
                var before = kv.read(key).orElse(List.of());
                var after = new ArrayList<>(before);
                after.add(m.element());
                if (kv.casOrCreate(key, before, after)) return new AddOk(); // blamed
            }
        });
        on(Read.class, m -> {
            var all = new ArrayList<JsonNode>();
            for (int i = 1; i < 4; i++) all.addAll(kv.read("shard" + i).orElse(List.of())); // blamed
            return new ReadOk(all);
        });
    }
}
