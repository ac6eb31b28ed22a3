///usr/bin/env jbang "$0" "$@" ; exit $?
//SOURCES ../../../shared/node/*.java
//SOURCES parts/MemoryLogNode.java
//MAIN LogNode

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** The answer to a poll is kept until the log grows, and given also to who asks from another offset. */
final class LogNode extends MemoryLogNode {
    private final Map<String, List<Entry>> pages = new HashMap<>();

    LogNode() {
        on(Send.class, m -> {
            var log = logOf(m.key());
            log.add(new Entry(log.size(), m.msg())); // blamed
            pages.remove(m.key());
            return new SendOk(log.size() - 1);
        });
        on(Poll.class, m -> {
            var msgs = new TreeMap<String, List<Entry>>();
            m.offsets().forEach((key, offset) -> {
                msgs.put(key, pages.computeIfAbsent(key, k -> page(k, offset))); // blamed
            });
            return new PollOk(msgs); // blamed
        });
        ignoreCommits();
    }

    private List<Entry> page(String key, int offset) {
        return logs.getOrDefault(key, List.of()).stream().skip(offset).toList();
    }
}
