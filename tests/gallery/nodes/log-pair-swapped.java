///usr/bin/env jbang "$0" "$@" ; exit $?
//JAVA 25+
//SOURCES ../../../shared/node/*.java
//SOURCES messages/LogMessages.java
//MAIN LogNode

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.IntStream;
import node.Node;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.IntNode;

/** Answers polls with pairs of a message and its offset, and not of an offset and its message. */
final class LogNode extends Node implements LogMessages {
    private final Map<String, List<JsonNode>> logs = new HashMap<>();
    private final Map<String, Long> committed = new HashMap<>();

    LogNode() {
        on(Send.class, m -> {
            var log = logs.computeIfAbsent(m.key(), key -> new ArrayList<>());
            log.add(m.msg());
            return new SendOk(log.size() - 1);
        });
        on(Poll.class, m -> {
            var msgs = new TreeMap<String, List<Entry>>();
            m.offsets().forEach((key, offset) -> msgs.put(key, from(logs.getOrDefault(key, List.of()), offset)));
            return new PollOk(msgs);
        });
        on(CommitOffsets.class, m -> {
            committed.putAll(m.offsets());
            return new CommitOffsetsOk();
        });
        on(ListCommittedOffsets.class, m -> new ListCommittedOffsetsOk(committed));
    }

    private static List<Entry> from(List<JsonNode> log, int offset) {
        return IntStream.range(offset, log.size())
                .mapToObj(i -> new Entry(log.get(i).asLong(), IntNode.valueOf(i)))
                .toList();
    }

    void main() {
        serve();
    }
}
