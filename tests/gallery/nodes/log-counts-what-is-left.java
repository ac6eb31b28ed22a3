///usr/bin/env jbang "$0" "$@" ; exit $?
//SOURCES ../../../shared/node/*.java
//SOURCES parts/BaseLogNode.java
//MAIN LogNode

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import tools.jackson.databind.JsonNode;

/** Clears what is committed, and gives offsets by how many are left. */
final class LogNode extends BaseLogNode {
    private final Map<String, TreeMap<Long, JsonNode>> logs = new TreeMap<>();

    LogNode() {
        on(Send.class, m -> {
            var log = logs.computeIfAbsent(m.key(), key -> new TreeMap<>());
            long offset = log.size();
            log.put(offset, m.msg()); // blamed
            return new SendOk(offset);
        });
        on(Poll.class, m -> poll(m.offsets()));
        on(CommitOffsets.class, m -> {
            committed.putAll(m.offsets());
            m.offsets().forEach((key, offset) -> logs.get(key).headMap(offset).clear());
            return new CommitOffsetsOk();
        });
        on(ListCommittedOffsets.class, m -> new ListCommittedOffsetsOk(committed));
    }

    @Override
    List<Entry> from(String key, int offset) {
        return logs.getOrDefault(key, new TreeMap<>()).tailMap((long) offset).entrySet().stream()
                .map(entry -> new Entry(entry.getKey(), entry.getValue()))
                .toList();
    }
}
