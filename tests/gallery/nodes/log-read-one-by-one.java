///usr/bin/env jbang "$0" "$@" ; exit $?
//JAVA 25+
//DEPS tools.jackson.core:jackson-databind:3.3.0
//SOURCES ../../../shared/node/*.java
//SOURCES ../../../shared/kv/*.java
//SOURCES messages/LogMessages.java
//MAIN LogNode

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import kv.Kv;
import node.Node;
import tools.jackson.databind.JsonNode;

/** Each message stands in lin-kv by itself, and a poll reads them one after the other. */
final class LogNode extends Node implements LogMessages {
    private final Kv<JsonNode> kv = new Kv<>(this, Kv.LIN, JsonNode.class);
    private final Map<String, Integer> sizes = new HashMap<>();

    LogNode() {
        on(Send.class, m -> {
            int offset = sizes.merge(m.key(), 1, Integer::sum) - 1;
            kv.write(m.key() + " " + offset, m.msg());
            return new SendOk(offset);
        });
        on(Poll.class, m -> {
            var msgs = new TreeMap<String, List<Entry>>();
            m.offsets().forEach((key, offset) -> msgs.put(key, page(key, offset)));
            return new PollOk(msgs);
        });
        on(CommitOffsets.class, m -> new CommitOffsetsOk());
        on(ListCommittedOffsets.class, m -> new ListCommittedOffsetsOk(Map.of()));
    }

    private List<Entry> page(String key, int from) {
        var page = new ArrayList<Entry>();
        for (var msg = kv.read(key + " " + from); msg.isPresent(); msg = kv.read(key + " " + (from + page.size())))
            page.add(new Entry(from + page.size(), msg.get()));
        return page;
    }

    void main() {
        serve();
    }
}
