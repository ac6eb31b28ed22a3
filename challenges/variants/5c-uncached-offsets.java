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
// warned of: committed-offset-backwards
// seeds: 5
// run: 5c --faults reordering --time-limit 10
// caught for: int-poll-skip
// told: polled key \d+ and received \d+ directly after \d+: 1 message was skipped
// seeds: 3

/**
 * Nodes keep no state: every send and every poll reads the log's next offset from lin-kv. 5c-cached-offsets.java is the
 * same design with a cache, so comparing the two shows what the cache saves.
 */
final class LogNode extends CountedEntriesNode {
    void main() {
        serve();
    }
}
