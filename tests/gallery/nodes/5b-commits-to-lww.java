///usr/bin/env jbang "$0" "$@" ; exit $?
//SOURCES ../../../shared/node/*.java
//SOURCES parts/MemoryLogNode.java
//MAIN LogNode

// run: 5b --time-limit 10 --rate 300
// warned of: committed-offset-backwards
// seeds: 50
// look-alike: tests/gallery/nodes/5b-claims-places.java

import java.util.Map;
import java.util.TreeMap;
import kv.Kv;
import node.Request;
import tools.jackson.databind.JsonNode;

/**
 * Committed offsets are kept in the store whose last writer wins. Its copies learn of writes late, so what was committed may
 * not be found.
 */
final class LogNode extends MemoryLogNode {
    record Append(String key, JsonNode msg) implements Request<SendOk> {}

    record Fetch(Map<String, Integer> offsets) implements Request<PollOk> {}

    private final Kv<Long> store = new Kv<>(this, Kv.LWW, Long.class);

    LogNode() {
        on(Send.class, m -> rpc(nodes().getFirst(), new Append(m.key(), m.msg())));
        on(Append.class, m -> append(m.key(), m.msg()));
        on(Poll.class, m -> rpc(nodes().getFirst(), new Fetch(m.offsets())));
        on(Fetch.class, m -> poll(m.offsets()));
        on(CommitOffsets.class, m -> {
            m.offsets().forEach((key, offset) -> {
                if (store.read(key).orElse(-1L) < offset) store.write(key, offset);
            });
            return new CommitOffsetsOk();
        });
        on(ListCommittedOffsets.class, m -> {
            var offsets = new TreeMap<String, Long>();
            for (var key : m.keys()) store.read(key).ifPresent(offset -> offsets.put(key, offset));
            return new ListCommittedOffsetsOk(offsets);
        });
    }
}
