///usr/bin/env true; exec "$(dirname "$0")/../../jbang" run "$0" "$@"
//JAVA 25+
//DEPS tools.jackson.core:jackson-databind:3.3.0
//SOURCES ../../shared/node/*.java
//SOURCES ../../shared/kv/*.java
//SOURCES parts/CountedEntriesNode.java
//SOURCES parts/KafkaNode.java
//MAIN LogNode

// idea: One lin-kv entry per message, with an offset cache
// source: github.com/mdvsh/gossip-glomers, 5c; 12.6 messages an operation there, 14 % fewer than without
// run: 5c
// caught for: unseen
// told: message \d+ of key \d+ was acknowledged to .* and never polled
// warned of: committed-offset-backwards
// seeds: 3
// run: 5c --time-limit 5
// warned of: diverged
// seeds: 1
// run: 5c --faults reordering
// caught for: int-poll-skip
// told: polled key \d+ and got \d+ right after \d+: one message is missing
// seeds: 3

import java.util.HashMap;
import java.util.Map;

/**
 * A node remembers each log's next offset. A send tries a compare-and-set from that without reading first, and a poll reads up to
 * it. That saves one read a send where nobody else sends to that log, and one a log and poll.
 *
 * <p>But a node that no longer sends to a log remembers its end for ever, so it shows nothing that others add: nodes
 * diverge. The official run it fails as the one without a cache does, by polls that take too long. (The published one reads in
 * groups of five as well, which saves nothing: each message of a group is still a read of its own.)
 */
final class LogNode extends CountedEntriesNode {
    private final Map<String, Long> nextOffsets = new HashMap<>();

    @Override
    long next(String key) {
        var cached = nextOffsets.get(key);
        return cached != null ? cached : readNext(key);
    }

    @Override
    void remember(String key, long next) {
        nextOffsets.merge(key, next, Math::max);
    }

    void main() {
        serve();
    }
}
