///usr/bin/env jbang "$0" "$@" ; exit $?
//SOURCES ../../../shared/node/*.java
//SOURCES parts/MemoryLogNode.java
//MAIN LogNode

// run: 5a --time-limit 5 --rate 200
// caught for: G1c-realtime
// seeds: 5

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import tools.jackson.databind.node.IntNode;

/**
 * A new log is made ready for ten messages, with 1, 2, 3, ... in their places. Polls do not ask how many have come. What they
 * see will be sent indeed, and later.
 */
final class LogNode extends MemoryLogNode {
    private final Map<String, Integer> sizes = new HashMap<>();

    LogNode() {
        on(Send.class, m -> {
            var log = logs.computeIfAbsent(m.key(), key -> ready());
            int offset = sizes.merge(m.key(), 1, Integer::sum) - 1;
            if (offset == log.size()) log.add(null);
            log.set(offset, new Entry(offset, m.msg()));
            return new SendOk(offset);
        });
        on(Poll.class, m -> poll(m.offsets()));
        keepCommits();
    }

    private static List<Entry> ready() {
        var log = new ArrayList<Entry>();
        for (int i = 0; i < 10; i++) log.add(new Entry(i, IntNode.valueOf(i + 1)));
        return log;
    }
}
