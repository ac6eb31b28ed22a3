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
import node.RpcError;

/** The first node has the logs. What does not come there is kept by the one that was asked, and nobody looks for it there. */
final class LogNode extends Node implements LogMessages {
    private final Map<String, List<Entry>> logs = new HashMap<>();

    LogNode() {
        on(Send.class, m -> {
            if (leads()) return append(m);
            try {
                return rpc(nodes().getFirst(), m); // blamed
            } catch (RpcError e) {
                return append(m);
            }
        });
        on(Poll.class, m -> {
            if (!leads()) return rpc(nodes().getFirst(), m); // blamed
            var msgs = new TreeMap<String, List<Entry>>();
            m.offsets().forEach((key, offset) -> msgs.put(key, page(key, offset)));
            return new PollOk(msgs);
        });
        on(CommitOffsets.class, m -> new CommitOffsetsOk());
        on(ListCommittedOffsets.class, m -> new ListCommittedOffsetsOk(Map.of()));
    }

    private boolean leads() {
        return nodes().getFirst().equals(id());
    }

    private SendOk append(Send message) {
        var log = logs.computeIfAbsent(message.key(), key -> new ArrayList<>());
        log.add(new Entry(log.size(), message.msg())); // blamed
        return new SendOk(log.size() - 1);
    }

    private List<Entry> page(String key, int offset) {
        return logs.getOrDefault(key, List.of()).stream().skip(offset).toList();
    }

    void main() {
        serve();
    }
}
