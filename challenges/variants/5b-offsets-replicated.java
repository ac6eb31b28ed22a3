///usr/bin/env true; exec "$(dirname "$0")/../../jbang" run "$0" "$@"
//JAVA 25+
//SOURCES ../../shared/node/*.java
//SOURCES ../../shared/kv/*.java
//SOURCES 5b-stop-at-gap.java
//MAIN LogNode

// idea: Offsets from lin-kv, messages sent to peers
// source: published in Go, measured invalid under Maelstrom
// run: 5b
// caught for: poll-skip
// told: polled key \d+ up to message \d+; its next poll at .* skipped
// seeds: 3

import java.util.List;
import java.util.TreeMap;

/**
 * A poll returns every message that this node has. Offsets are unique, but the copies arrive in any order: a node that
 * has offset 6 and not yet 5 returns 6, and the consumer never sees 5.
 */
final class LogNode extends CopyingNode {
    // tag::attempt[]
    @Override
    List<Entry> entries(String key, long from) {
        var log = logs.getOrDefault(key, new TreeMap<>());
        return List.copyOf(log.tailMap(from).values());
    }
    // end::attempt[]

    @Override
    void main() {
        serve();
    }
}
