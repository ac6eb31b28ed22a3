///usr/bin/env jbang "$0" "$@" ; exit $?
//SOURCES ../../../shared/node/*.java
//SOURCES parts/MemoryLogNode.java
//MAIN LogNode

// run: 5a --time-limit 5 --rate 200
// caught for: poll-skip
// seeds: 5
// look-alike: challenges/5a.java

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** A log is taken for a queue: whoever polls takes what is there, and the next client does not get it. */
final class LogNode extends MemoryLogNode {
    private final Map<String, Long> next = new HashMap<>();

    LogNode() {
        on(Send.class, m -> {
            long offset = next.merge(m.key(), 1L, Long::sum) - 1;
            logOf(m.key()).add(new Entry(offset, m.msg())); // blamed
            return new SendOk(offset);
        });
        on(Poll.class, m -> {
            var msgs = new TreeMap<String, List<Entry>>();
            for (var key : m.offsets().keySet()) {
                var entries = logs.remove(key); // blamed
                if (entries != null) msgs.put(key, entries);
            }
            return new PollOk(msgs);
        });
        keepCommits();
    }
}
