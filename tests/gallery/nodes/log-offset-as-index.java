///usr/bin/env jbang "$0" "$@" ; exit $?
//JAVA 25+
//DEPS tools.jackson.core:jackson-databind:3.3.0
//SOURCES ../../../shared/node/*.java
//SOURCES messages/LogMessages.java
//MAIN LogNode

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import node.Node;

/** All keys share one count of offsets, and a poll takes an offset for a place in the list of its key. */
final class LogNode extends Node implements LogMessages {
    private final Map<String, List<Entry>> logs = new HashMap<>();
    private long nextOffset;

    LogNode() {
        on(Send.class, m -> {
            var entry = new Entry(nextOffset++, m.msg());
            logs.computeIfAbsent(m.key(), key -> new ArrayList<>()).add(entry);
            return new SendOk(entry.offset());
        });
        on(Poll.class, m -> {
            var msgs = new TreeMap<String, List<Entry>>();
            m.offsets().forEach((key, offset) -> msgs.put(key, page(key, offset)));
            return new PollOk(msgs); // blamed
        });
        on(CommitOffsets.class, m -> new CommitOffsetsOk());
        on(ListCommittedOffsets.class, m -> new ListCommittedOffsetsOk(Map.of()));
    }

    private List<Entry> page(String key, int offset) {
        return logs.getOrDefault(key, List.of()).stream().skip(offset).toList();
    }

    void main() {
        serve();
    }
}
