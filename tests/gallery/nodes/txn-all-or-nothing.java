///usr/bin/env jbang "$0" "$@" ; exit $?
//SOURCES ../../../shared/node/*.java
//SOURCES parts/GalleryNode.java
//SOURCES messages/TxnMessages.java
//MAIN TxnNode

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import node.Notice;
import tools.jackson.databind.JsonNode;

/** What another transaction wrote is taken only where all of it is newer. The same values stand under many keys. */
final class TxnNode extends GalleryNode implements TxnMessages {
    record Value(JsonNode value, long time, String node) {
        boolean isNewerThan(Value other) {
            return other == null || time > other.time || time == other.time && node.compareTo(other.node) > 0;
        }
    }

    record Install(Map<String, Value> writes) implements Notice {}

    private final Map<String, Value> store = new HashMap<>();
    private long time;

    TxnNode() {
        on(Txn.class, m -> {
            time++;
            var writes = new HashMap<String, Value>();
            List<Op> done = new ArrayList<>();
            for (var op : m.txn()) {
                var key = op.k().asString();
                if (!op.isRead()) store.put(key, new Value(op.v(), time, id()));
                if (!op.isRead()) writes.put(key, store.get(key));
                done.add(op.with(store.containsKey(key) ? store.get(key).value() : null));
            }
            for (var peer : peers()) send(peer, new Install(writes));
            return new TxnOk(done);
        });
        on(Install.class, m -> {
            for (var value : m.writes().values()) time = Math.max(time, value.time());
            boolean isNewer = m.writes().entrySet().stream()
                    .allMatch(write -> write.getValue().isNewerThan(store.get(write.getKey()))); // blamed
            if (isNewer) store.putAll(m.writes());
        });
    }
}
