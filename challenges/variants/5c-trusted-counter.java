///usr/bin/env true; exec "$(dirname "$0")/../../jbang" run "$0" "$@"
//JAVA 25+
//SOURCES ../../shared/node/*.java
//SOURCES ../../shared/kv/*.java
//SOURCES 5c-counter-hint.java
//MAIN TrustedCounterNode

// idea: A counter and entries; polls trust the cached counter
// source: the cache of 5c-cached-offsets.java, in a node without other mistakes
// run: 5c --time-limit 5
// caught for: diverged
// seeds: 1
// run: 5c --faults crash --time-limit 8 --nemesis-interval 1
// caught for: unseen
// seeds: 5

/**
 * Polls use the cached counter too, and nothing checks it for them. A node that stops sending to a log never updates
 * its counter, and so never returns the messages that other nodes append.
 */
final class TrustedCounterNode extends CounterHintNode {
    /** A poll reads the entries below this offset. */
    @Override
    long endOfLog(String key) {
        return cachedCounter(key);
    }

    @Override
    void main() {
        serve();
    }
}
