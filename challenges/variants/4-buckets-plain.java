///usr/bin/env true; exec "$(dirname "$0")/../../jbang" run "$0" "$@"
//JAVA 25+
//SOURCES ../../shared/node/*.java
//SOURCES ../../shared/kv/*.java
//SOURCES ../4.java
//MAIN BucketsNode

// idea: Key per node in seq-kv, plain reads
// source: github.com/jepsen-io/maelstrom/issues/47; github.com/denpeshkov/gossip-glomers
// run: 4
// caught for: wrong final read
// told: final read by .* returned \d+; the adds sum to \d+
// seeds: 10

/**
 * Adds as 4.java does, but serves each read by reading every node's key. seq-kv may show an old value of another node's
 * key, so a read can miss adds, as in 4-one-key-plain.java.
 */
class BucketsNode extends CounterNode {
    @Override
    long total() {
        long total = 0;
        for (var node : nodes()) {
            total += sumOf(node);
        }
        return total;
    }

    long sumOf(String node) {
        return retry(() -> slots.read(node)).map(Slot::sum).orElse(0L);
    }

    @Override
    void refresh() {
        // Every read goes to the store, so the timer has nothing to do.
    }

    @Override
    void main() {
        serve();
    }
}
