///usr/bin/env true; exec "$(dirname "$0")/../../jbang" run "$0" "$@"
//JAVA 25+
//SOURCES ../../shared/node/*.java
//SOURCES ../../shared/kv/*.java
//SOURCES 5c-no-prefetch.java
//MAIN SingleReadsNode

// idea: The solution without prefetching or batched reads
// source: 5c-no-prefetch.java with one step taken out
// passes: 5c --time-limit 5

import java.util.ArrayList;
import java.util.List;
import node.Mutex;

/** A poll waits one round trip for each message that is not in the cache. */
final class SingleReadsNode extends NoPrefetchNode {
    private final Mutex oneAtATime = new Mutex(this);

    @Override
    Entry entry(List<Position> log, long offset) {
        var entries = new ArrayList<Entry>();
        oneAtATime.run(() -> entries.add(super.entry(log, offset)));
        return entries.getFirst();
    }

    @Override
    void main() {
        serve();
    }
}
