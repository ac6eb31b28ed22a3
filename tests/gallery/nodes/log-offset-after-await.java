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
import node.Request;

/** The first node has the logs. It looks up a message's offset when the others have a copy, and the log may be longer then. */
final class LogNode extends Node implements LogMessages {
    record Copy(String key, Entry entry) implements Request<CopyOk> {}

    record CopyOk() {}

    private final Map<String, List<Entry>> logs = new HashMap<>();

    LogNode() {
        on(Send.class, m -> {
            if (!leads()) return rpc(nodes().getFirst(), m);
            var log = logs.computeIfAbsent(m.key(), key -> new ArrayList<>());
            var entry = new Entry(log.size(), m.msg());
            log.add(entry); // blamed
            for (var peer : peers()) rpc(peer, new Copy(m.key(), entry)); // blamed
            return new SendOk(log.size() - 1); // blamed
        });
        on(Copy.class, m -> new CopyOk()); // to paper
        on(Poll.class, m -> {
            if (!leads()) return rpc(nodes().getFirst(), m);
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

    private List<Entry> page(String key, int offset) {
        return logs.getOrDefault(key, List.of()).stream().skip(offset).toList();
    }

    void main() {
        serve();
    }
}
