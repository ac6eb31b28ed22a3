///usr/bin/env jbang "$0" "$@" ; exit $?
//JAVA 25+
//DEPS tools.jackson.core:jackson-databind:3.3.0
//SOURCES ../../../shared/node/*.java
//SOURCES messages/LogMessages.java
//MAIN LogNode

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import node.Node;
import tools.jackson.databind.JsonNode;

/** Clears what is committed, and gives offsets by how many are left. */
final class LogNode extends Node implements LogMessages {
    private final Map<String, TreeMap<Long, JsonNode>> logs = new TreeMap<>();
    private final Map<String, Long> committed = new TreeMap<>();

    LogNode() {
        on(Send.class, m -> {
            var log = logs.computeIfAbsent(m.key(), key -> new TreeMap<>());
            long offset = log.size();
            log.put(offset, m.msg()); // blamed
            return new SendOk(offset);
        });
        on(Poll.class, m -> {
            var msgs = new TreeMap<String, List<Entry>>();
            m.offsets().forEach((key, offset) -> msgs.put(key, page(key, offset)));
            return new PollOk(msgs);
        });
        on(CommitOffsets.class, m -> {
            committed.putAll(m.offsets());
            m.offsets().forEach((key, offset) -> logs.get(key).headMap(offset).clear());
            return new CommitOffsetsOk();
        });
        on(ListCommittedOffsets.class, m -> new ListCommittedOffsetsOk(committed));
    }

    private List<Entry> page(String key, long from) {
        return logs.getOrDefault(key, new TreeMap<>()).tailMap(from).entrySet().stream()
                .map(entry -> new Entry(entry.getKey(), entry.getValue()))
                .toList();
    }

    void main() {
        serve();
    }
}
