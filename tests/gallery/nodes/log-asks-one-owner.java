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

/** Each key has an owner. A poll of several keys goes as a whole to the owner of the first. */
final class LogNode extends Node implements LogMessages {
    private final Map<String, List<Entry>> logs = new HashMap<>();

    LogNode() {
        on(Send.class, m -> {
            if (!owner(m.key()).equals(id())) return rpc(owner(m.key()), m);
            var log = logs.computeIfAbsent(m.key(), key -> new ArrayList<>());
            log.add(new Entry(log.size(), m.msg())); // blamed
            return new SendOk(log.size() - 1);
        });
        on(Poll.class, m -> {
            var owner =
                    m.offsets().keySet().stream().findFirst().map(this::owner).orElse(id());
            if (!owner.equals(id())) return rpc(owner, m); // blamed
            var msgs = new TreeMap<String, List<Entry>>();
            m.offsets().forEach((key, offset) -> msgs.put(key, page(key, offset)));
            return new PollOk(msgs);
        });
        on(CommitOffsets.class, m -> new CommitOffsetsOk());
        on(ListCommittedOffsets.class, m -> new ListCommittedOffsetsOk(Map.of()));
    }

    private String owner(String key) {
        return nodes().get(Math.floorMod(key.hashCode(), nodes().size()));
    }

    private List<Entry> page(String key, int offset) {
        return logs.getOrDefault(key, List.of()).stream().skip(offset).toList();
    }

    void main() {
        serve();
    }
}
