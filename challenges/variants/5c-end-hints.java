///usr/bin/env true; exec "$(dirname "$0")/../../jbang" run "$0" "$@"
//JAVA 25+
//DEPS tools.jackson.core:jackson-databind:3.3.0
//SOURCES ../../shared/node/*.java
//SOURCES ../../shared/kv/*.java
//SOURCES 5c-slots.java
//MAIN EndHintsNode

// idea: Slots, with a hint of where each log ends
// source: a step towards 5c-cached-log.java
// passes: 5c

import java.util.LinkedHashMap;
import java.util.Optional;
import java.util.SequencedMap;
import tools.jackson.databind.JsonNode;

/** A send starts at the end of the log as this node last saw it. That may be too low, but is never too high. */
class EndHintsNode extends SlotLogNode {
    static final int MAX_HINTS = 1000;

    /** A map that evicts its least recently used entry when it is full. */
    static final class Cache<K, V> {
        private final SequencedMap<K, V> entries = new LinkedHashMap<>();
        private final int capacity;

        Cache(int capacity) {
            this.capacity = capacity;
        }

        Optional<V> get(K key) {
            var value = Optional.ofNullable(entries.get(key));
            value.ifPresent(found -> entries.putLast(key, found));
            return value;
        }

        void put(K key, V value) {
            entries.putLast(key, value);
            if (entries.size() > capacity) {
                entries.pollFirstEntry();
            }
        }
    }

    // tag::step[]
    /** For each log, an offset below which every slot is taken. */
    final Cache<String, Long> endHints = new Cache<>(MAX_HINTS);

    @Override
    long append(String key, JsonNode msg) {
        long offset = appendFrom(new Slot(key, endHints.get(key).orElse(0L)), msg);
        raise(endHints, key, offset + 1);
        return offset;
    }

    @Override
    Optional<JsonNode> read(Slot slot) {
        var msg = super.read(slot);
        if (msg.isPresent()) {
            raise(endHints, slot.key(), slot.offset() + 1);
        }
        return msg;
    }

    static void raise(Cache<String, Long> hints, String key, long offset) {
        hints.put(key, Math.max(offset, hints.get(key).orElse(offset)));
    }
    // end::step[]

    @Override
    void main() {
        serve();
    }
}
