///usr/bin/env jbang "$0" "$@" ; exit $?
//SOURCES ../../../shared/node/*.java
//SOURCES parts/MemoryLogNode.java
//MAIN LogNode

import java.util.List;
import java.util.TreeMap;

/** All keys share one count of offsets, and a poll takes an offset for a place in the list of its key. */
final class LogNode extends MemoryLogNode {
    private long nextOffset;

    LogNode() {
        on(Send.class, m -> {
            var entry = new Entry(nextOffset++, m.msg());
            logOf(m.key()).add(entry);
            return new SendOk(entry.offset());
        });
        on(Poll.class, m -> {
            var msgs = new TreeMap<String, List<Entry>>();
            m.offsets().forEach((key, offset) -> msgs.put(key, from(key, offset)));
            return new PollOk(msgs); // blamed
        });
        ignoreCommits();
    }
}
