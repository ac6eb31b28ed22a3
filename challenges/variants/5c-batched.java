///usr/bin/env true; exec "$(dirname "$0")/../../jbang" run "$0" "$@"
//JAVA 25+
//SOURCES ../../shared/node/*.java
//SOURCES ../../shared/kv/*.java
//SOURCES 5c-cached.java
//MAIN BatchingNode

// idea: Cached slots for each log, read in batches
// source: 5c-cached.java with one step added
// passes: 5c --time-limit 5

import java.time.*;
import java.util.*;
import java.util.stream.LongStream;
import node.*;

/** A poll that keeps finding messages reads several slots in each round trip. */
class BatchingNode extends CachingNode {
    // The limits of a page, as in 5b.
    static final int PAGE_SIZE = 50;
    private static final Duration MAX_PAGE_TIME = Duration.ofSeconds(3);

    /** A larger batch saves more round trips, and wastes more reads at the end of a log. */
    private static final int BATCH_SIZE = 5;

    // tag::page[]
    @Override
    List<Entry> page(Slot first) {
        var deadline = now().plus(MAX_PAGE_TIME);
        var page = new ArrayList<Entry>();
        while (page.size() < PAGE_SIZE && now().isBefore(deadline)) {
            int count = page.size() < BATCH_SIZE ? 1 : BATCH_SIZE;
            for (Optional<Claim> claim : readAtOnce(first.plus(page.size()), count)) {
                if (claim.isEmpty()) {
                    return page;
                }
                page.add(new Entry(first.offset() + page.size(), claim.get().msg()));
            }
        }
        return page;
    }
    // end::page[]

    private List<Optional<Claim>> readAtOnce(Slot first, int count) {
        List<Slot> batch = LongStream.range(0, count).mapToObj(first::plus).toList();
        return Parallel.map(this, batch, this::read);
    }

    @Override
    void main() {
        serve();
    }
}
