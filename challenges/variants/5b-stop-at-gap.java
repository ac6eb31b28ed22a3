///usr/bin/env true; exec "$(dirname "$0")/../../jbang" run "$0" "$@"
//JAVA 25+
//SOURCES ../../shared/node/*.java
//SOURCES ../../shared/kv/*.java
//SOURCES 5b-entry-a-message.java
//MAIN CopyingNode

// idea: Messages sent to peers, polls stop at a gap
// source: a repair of 5b-offsets-replicated.java
// passes: 5b

import java.util.Optional;
import node.Request;
import tools.jackson.databind.JsonNode;

/** Offsets and commits are in lin-kv, but every node has a copy of each message in memory, and polls read those. */
class CopyingNode extends EntryNode {
    record Replicate(String key, long offset, JsonNode msg) implements Request<ReplicateOk> {}

    record ReplicateOk() {}

    CopyingNode() {
        on(Replicate.class, copy -> {
            put(copy.key(), copy.offset(), copy.msg());
            return new ReplicateOk();
        });
    }

    @Override
    void store(String key, long offset, JsonNode msg) {
        put(key, offset, msg);
        for (var peer : peers()) {
            go(() -> retry(() -> rpc(peer, new Replicate(key, offset, msg))));
        }
    }

    @Override
    Optional<JsonNode> find(String key, long offset) {
        return Optional.ofNullable(logs.get(key)).map(log -> log.get(offset)).map(Entry::msg);
    }

    @Override
    void main() {
        serve();
    }
}
