///usr/bin/env true; exec "$(dirname "$0")/../../jbang" run "$0" "$@"
//JAVA 25+
//DEPS tools.jackson.core:jackson-databind:3.3.0
//SOURCES ../../shared/node/*.java
//SOURCES ../../shared/kv/*.java
//SOURCES 4-one-key-plain.java
//SOURCES parts/CounterNode.java
//MAIN CacheNode

// idea: One key in seq-kv; gossip the largest value
// source: github.com/denpeshkov/gossip-glomers, and others
// passes: 4
// survives: partition, one-way, link, loss, reordering, spike, slow, pause, clock

import java.time.Duration;
import node.Notice;

/**
 * One number in seq-kv by compare-and-set, as in 4-one-key-plain.java, which fails for its reads. Here reads take the greatest
 * value that the node has made or heard of, and once a second each node tells the others: a counter that only grows is newer
 * where it is greater, and whoever made the last value knows it. Reads cost nothing and never wait; a lost message is repeated
 * by the next one.
 *
 * <p>Adds cost what collisions make them cost, and messages never end, also where nothing is added. A node that has made the
 * last value and forgets it leaves the others with an older one, since nobody reads the key to know it: crash is not survived.
 * Nor is a compare-and-set that arrives twice: where the copy's refusal comes first, the node adds again. And it is for counters
 * that only grow.
 */
final class CacheNode extends OneKeyNode {
    record Gossip(long value) implements Notice {}

    private static final Duration PERIOD = Duration.ofSeconds(1);

    private long greatest;

    CacheNode() {
        on(Gossip.class, m -> {
            greatest = Math.max(greatest, m.value());
        });
        every(PERIOD, () -> peers().forEach(peer -> send(peer, new Gossip(greatest))));
    }

    @Override
    void add(long delta) {
        long value = store(delta);
        greatest = Math.max(greatest, value);
    }

    @Override
    long value() {
        return greatest;
    }

    void main() {
        serve();
    }
}
