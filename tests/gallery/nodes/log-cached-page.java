///usr/bin/env jbang "$0" "$@" ; exit $?
//SOURCES ../../../shared/node/*.java
//SOURCES parts/MemoryLogNode.java
//MAIN LogNode

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** What a poll from an offset found is remembered, also that there was nothing. */
final class LogNode extends MemoryLogNode {
    private final Map<String, List<Entry>> pages = new HashMap<>();

    LogNode() {
        on(Send.class, m -> {
            var log = logOf(m.key());
            log.add(new Entry(log.size(), m.msg())); // blamed
            return new SendOk(log.size() - 1);
        });
        on(Poll.class, m -> {
            var msgs = new TreeMap<String, List<Entry>>();
            m.offsets().forEach((key, offset) -> msgs.put(key, page(key, offset)));
            return new PollOk(msgs); // blamed
        });
        ignoreCommits();
    }

    private List<Entry> page(String key, int offset) {
        var log = logs.getOrDefault(key, List.of());
        return pages.computeIfAbsent( // blamed
                key + "@" + offset, page -> List.copyOf(log.subList(Math.min(offset, log.size()), log.size())));
    }
}
