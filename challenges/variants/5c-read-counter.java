///usr/bin/env true; exec "$(dirname "$0")/../../jbang" run "$0" "$@"
//JAVA 25+
//SOURCES ../../shared/node/*.java
//SOURCES ../../shared/kv/*.java
//SOURCES 5b-entry-a-message.java
//MAIN ReadCounterNode

// idea: A counter and entries in lin-kv, nothing cached
// source: 5c-uncached-offsets.java without its two mistakes
// passes: 5c
// run: 5c --faults crash --time-limit 8 --nemesis-interval 1
// caught for: unseen
// seeds: 5

import java.util.ArrayList;
import java.util.List;

/** The log of 5b-entry-a-message.java, whose polls read the counter to learn where a log ends. */
class ReadCounterNode extends EntryNode {
    /** Stops early at an offset that is taken but not yet written. */
    @Override
    List<Entry> entries(String key, long from) {
        long end = endOfLog(key);
        var entries = new ArrayList<Entry>();
        for (long offset = from; offset < end; offset++) {
            var msg = find(key, offset);
            if (msg.isEmpty()) {
                break;
            }
            entries.add(new Entry(offset, msg.get()));
        }
        return entries;
    }

    long endOfLog(String key) {
        return readCounter(key);
    }

    @Override
    void main() {
        serve();
    }
}
