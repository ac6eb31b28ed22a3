///usr/bin/env true; exec "$(dirname "$0")/../../jbang" run "$0" "$@"
//JAVA 25+
//SOURCES ../../shared/node/*.java
//SOURCES ../../shared/kv/*.java
//SOURCES 5c-cached.java
//SOURCES parts/Batches.java
//MAIN PrefetchingNode

// idea: Cached slots for each log, read in batches and ahead
// source: 5c-batched.java with one step added
// passes: 5c --time-limit 5

import java.util.*;

/** A consumer that gets a full page is probably behind, so the node reads the next page before the consumer asks. */
class PrefetchingNode extends CachingNode {
    private final Batches batches = new Batches(this);

    // tag::page[]
    @Override
    List<Entry> page(Slot first) {
        List<Entry> page = batches.page(first);
        if (page.size() == Batches.PAGE_SIZE) {
            // Runs in the background, and fills the cache.
            go(() -> batches.page(first.plus(Batches.PAGE_SIZE)));
        }
        return page;
    }
    // end::page[]

    @Override
    void main() {
        serve();
    }
}
