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

/** Keys share eight logs, and a poll of one key shows all that is in its log. */
final class LogNode extends Node implements LogMessages {
    private final Map<Integer, List<Entry>> logs = new HashMap<>();

    LogNode() {
        on(Send.class, m -> {
            var log = partition(m.key());
            log.add(new Entry(log.size(), m.msg())); // blamed
            return new SendOk(log.size() - 1);
        });
        on(Poll.class, m -> {
            var msgs = new TreeMap<String, List<Entry>>();
            m.offsets().forEach((key, offset) -> {
                var log = partition(key);
                msgs.put(key, log.subList(Math.min(offset, log.size()), log.size()));
            });
            return new PollOk(msgs);
        });
        on(CommitOffsets.class, m -> new CommitOffsetsOk());
        on(ListCommittedOffsets.class, m -> new ListCommittedOffsetsOk(Map.of()));
    }

    private List<Entry> partition(String key) {
        return logs.computeIfAbsent(Math.floorMod(key.hashCode(), 8), number -> new ArrayList<>());
    }

    void main() {
        serve();
    }
}
