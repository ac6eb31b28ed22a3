///usr/bin/env true; exec "$(dirname "$0")/../../jbang" run "$0" "$@"
//JAVA 25+
//DEPS tools.jackson.core:jackson-databind:3.3.0
//SOURCES ../../shared/node/*.java
//SOURCES ../../shared/kv/*.java
//SOURCES parts/CountedEntriesNode.java
//SOURCES parts/KafkaNode.java
//MAIN LogNode

// idea: One lin-kv entry per message, no offset cache
// source: github.com/mdvsh/gossip-glomers, 5b; 14.7 messages an operation there
// passes: 5c --time-limit 10
// run: 5c
// caught for: unseen
// told: message \d+ of key \d+ was acknowledged to .* and never polled
// seeds: 1
// run: 5c --faults reordering --time-limit 10
// caught for: int-poll-skip
// told: polled key \d+ and got \d+ right after \d+: one message is missing
// seeds: 3

/**
 * Nodes keep nothing: whoever sends or polls asks lin-kv for the log's next offset. 5c-cached-offsets.java is the same with a
 * cache, so the two show what that saves. The official run is too long for this one: at the end clients poll all logs from the
 * beginning, and entry by entry that takes longer than they wait.
 */
final class LogNode extends CountedEntriesNode {
    void main() {
        serve();
    }
}
