///usr/bin/env true; exec "$(dirname "$0")/../../jbang" run "$0" "$@"
//JAVA 25+
//DEPS tools.jackson.core:jackson-databind:3.3.0
//SOURCES ../../shared/node/*.java
//SOURCES ../../shared/kv/*.java
//SOURCES 5c-batched-reads.java
//MAIN CachedLogNode

// idea: The cached log: immutable entries in lin-kv
// source: madhavshekhar.com/posts/glomers, challenge 5c, names the offset cache, batches and prefetch
// sweep: STEPS selects 5c-slots 5c-commit-hints 5c-cached-messages 5c-batched-reads 5c-cached-log
// passes: 5c
// survives: partition, one-way, link, loss, duplication, reordering, service-timeout, spike, slow, pause, crash, clock

import java.util.HashSet;
import java.util.List;
import java.util.Set;
import node.Condition;

/**
 * Stage 5c: a log in lin-kv, behind caches that change its cost and none of its guarantees.
 *
 * <p>Start reading at 5c-slots.java, which is the whole log. 5c-end-hints.java, 5c-commit-hints.java,
 * 5c-cached-messages.java and 5c-batched-reads.java each add one optimisation. This file adds the last: it loads the
 * next page into the cache while the consumer works on the one that it has.
 */
final class CachedLogNode extends BatchedReadsNode {
    // tag::step[]
    /** The prefetches under way, by the first slot of their page. */
    private final Set<Slot> prefetches = new HashSet<>();

    private final Condition prefetchEnded = new Condition(this);

    @Override
    List<Entry> page(Slot first) {
        prefetchEnded.await(() -> !prefetches.contains(first));
        var page = super.page(first);
        if (page.size() == PAGE_SIZE) {
            prefetch(first.plus(PAGE_SIZE));
        }
        return page;
    }

    private void prefetch(Slot first) {
        if (prefetches.contains(first)) {
            return;
        }
        prefetches.add(first);
        go(() -> {
            try {
                super.page(first); // This fills the message cache.
            } finally {
                prefetches.remove(first);
                prefetchEnded.signalAll();
            }
        });
    }
    // end::step[]

    @Override
    void main() {
        serve();
    }
}
