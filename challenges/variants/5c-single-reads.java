///usr/bin/env true; exec "$(dirname "$0")/../../jbang" run "$0" "$@"
//JAVA 25+
//SOURCES ../../shared/node/*.java
//SOURCES ../../shared/kv/*.java
//SOURCES 5c-no-prefetch.java
//MAIN SingleReadsNode

// idea: The solution without prefetching or batched reads
// source: 5c-no-prefetch.java with one step taken out
// passes: 5c --time-limit 5

import java.util.List;

/** A poll waits one round trip for each message that is not in the cache. */
final class SingleReadsNode extends NoPrefetchNode {
    @Override
    List<Entry> readBatch(List<Position> log, List<Long> offsets) {
        return offsets.stream().map(offset -> entry(log, offset)).toList();
    }

    @Override
    void main() {
        serve();
    }
}
