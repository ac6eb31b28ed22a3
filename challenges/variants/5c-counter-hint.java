///usr/bin/env true; exec "$(dirname "$0")/../../jbang" run "$0" "$@"
//JAVA 25+
//SOURCES ../../shared/node/*.java
//SOURCES ../../shared/kv/*.java
//SOURCES 5c-read-counter.java
//MAIN CounterHintNode

// idea: A counter and entries; sends use a cached counter
// source: the safe half of the cache in 5c-cached-offsets.java
// passes: 5c
// run: 5c --faults crash --time-limit 4 --nemesis-interval 0.3 --concurrency 16
// caught for: unseen
// seeds: 10

import java.util.HashMap;
import java.util.Map;

/** A node remembers each log's counter for its sends. The compare-and-set fails if that value is stale. */
class CounterHintNode extends ReadCounterNode {
    private final Map<String, Long> cachedCounters = new HashMap<>();

    /** A send tries its compare-and-set from the cached counter, and reads the real one only after a conflict. */
    @Override
    long takeOffset(String key) {
        long offset = incrementCounter(key, cachedCounter(key));
        cachedCounters.merge(key, offset + 1, Math::max);
        return offset;
    }

    long cachedCounter(String key) {
        if (!cachedCounters.containsKey(key)) {
            cachedCounters.merge(key, readCounter(key), Math::max);
        }
        return cachedCounters.get(key);
    }

    @Override
    void main() {
        serve();
    }
}
