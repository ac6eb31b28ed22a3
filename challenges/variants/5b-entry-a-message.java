///usr/bin/env true; exec "$(dirname "$0")/../../jbang" run "$0" "$@"
//JAVA 25+
//SOURCES ../../shared/node/*.java
//SOURCES ../../shared/kv/*.java
//SOURCES parts/StoredOffsetsNode.java
//SOURCES parts/KafkaNode.java
//MAIN EntryNode

// idea: One lin-kv entry per message, CAS for each offset
// source: github.com/teivah/gossip-glomers, 5b
// passes: 5b
// run: 5b --faults crash --time-limit 8 --nemesis-interval 1
// caught for: unseen
// told: message \d+ of key \d+ was acknowledged to .* but never polled
// seeds: 5

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import kv.Kv;
import tools.jackson.databind.JsonNode;

/**
 * Nodes keep nothing. A send takes its offset from a counter in lin-kv, and then writes the message under that offset.
 * A poll reads one offset after another until it finds no message.
 *
 * <p>This is correct in the official run, but does not survive a crash. A node that takes an offset and crashes before
 * it writes the message leaves a gap, and every later poll stops there.
 */
class EntryNode extends StoredOffsetsNode {
    private final Kv<JsonNode> messages = new Kv<>(this, Kv.LIN, JsonNode.class);

    @Override
    long append(String key, JsonNode msg) {
        long offset = takeOffset(key);
        store(key, offset, msg);
        return offset;
    }

    long takeOffset(String key) {
        return incrementCounter(key, readCounter(key));
    }

    /** Returns the value that the counter had before. If that is not the expected one, it takes further attempts. */
    long incrementCounter(String key, long expected) {
        long next = expected;
        while (!offsets.casOrCreate("next " + key, next, next + 1)) {
            next = readCounter(key);
        }
        return next;
    }

    long readCounter(String key) {
        return retry(() -> offsets.read("next " + key)).orElse(0L);
    }

    // tag::poll[]
    @Override
    List<Entry> entries(String key, long from) {
        var entries = new ArrayList<Entry>();
        while (true) {
            long offset = from + entries.size();
            var msg = find(key, offset);
            if (msg.isEmpty()) {
                return entries;
            }
            entries.add(new Entry(offset, msg.get()));
        }
    }
    // end::poll[]

    // tag::step[]
    void store(String key, long offset, JsonNode msg) {
        retry(() -> {
            messages.write("message " + key + " " + offset, msg);
            return true;
        });
    }

    Optional<JsonNode> find(String key, long offset) {
        return retry(() -> messages.read("message " + key + " " + offset));
    }
    // end::step[]

    void main() {
        serve();
    }
}
