///usr/bin/env true; exec "$(dirname "$0")/../../jbang" run "$0" "$@"
//JAVA 25+
//SOURCES ../../shared/node/*.java
//SOURCES ../../shared/kv/*.java
//SOURCES 5c-cached.java
//SOURCES parts/Batches.java
//MAIN BatchingNode

// idea: Cached slots for each log, read in batches
// source: 5c-cached.java with one step added
// passes: 5c --time-limit 5

import java.util.*;

/** A poll that keeps finding messages reads several slots in each round trip. */
class BatchingNode extends CachingNode {
    private final Batches batches = new Batches(this);

    @Override
    List<Entry> page(Slot first) {
        return batches.page(first);
    }

    @Override
    void main() {
        serve();
    }
}
