///usr/bin/env jbang "$0" "$@" ; exit $?
//JAVA 25+
//DEPS tools.jackson.core:jackson-databind:3.3.0
//SOURCES ../../../shared/node/*.java
//SOURCES ../../../shared/kv/*.java
//SOURCES messages/LogMessages.java
//MAIN LogNode

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import kv.Kv;
import node.Node;
import tools.jackson.databind.JsonNode;

/** A message is written to the next offset before it is certain who gets that offset. */
final class LogNode extends Node implements LogMessages {
    private final Kv<Long> sizes = new Kv<>(this, Kv.LIN, Long.class);
    private final Kv<JsonNode> messages = new Kv<>(this, Kv.LIN, JsonNode.class);

    LogNode() {
        on(Send.class, m -> {
            while (true) {
                long offset = sizes.read("size of " + m.key()).orElse(0L);
                messages.write(m.key() + "/" + offset, m.msg()); // blamed
                if (sizes.casOrCreate("size of " + m.key(), offset, offset + 1)) return new SendOk(offset); // blamed
            }
        });
        on(Poll.class, m -> {
            var msgs = new TreeMap<String, List<Entry>>();
            m.offsets().forEach((key, offset) -> msgs.put(key, page(key, offset)));
            return new PollOk(msgs);
        });
        on(CommitOffsets.class, m -> new CommitOffsetsOk());
        on(ListCommittedOffsets.class, m -> new ListCommittedOffsetsOk(Map.of()));
    }

    private List<Entry> page(String key, long from) {
        var page = new ArrayList<Entry>();
        long size = sizes.read("size of " + key).orElse(0L);
        for (long i = from; i < size; i++)
            page.add(new Entry(i, messages.read(key + "/" + i).orElseThrow()));
        return page;
    }

    void main() {
        serve();
    }
}
