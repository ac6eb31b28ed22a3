///usr/bin/env jbang "$0" "$@" ; exit $?
//JAVA 25+
//DEPS tools.jackson.core:jackson-databind:3.3.0
//SOURCES ../../../shared/node/*.java
//SOURCES ../../../shared/kv/*.java
//SOURCES messages/LogMessages.java
//MAIN LogNode

// run: 5b --time-limit 5 --rate 200
// caught for: lost-write
// caught for: inconsistent-offsets
// seeds: 5
// look-alike: tests/gallery/nodes/5b-claims-places.java

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import kv.Kv;
import node.Node;
import tools.jackson.databind.JsonNode;

/** The next offset is counted by compare-and-set, and nobody looks whether it succeeded: two messages go to one place. */
final class LogNode extends Node implements LogMessages {
    private final Kv<Long> next = new Kv<>(this, Kv.LIN, Long.class);
    private final Kv<JsonNode> messages = new Kv<>(this, Kv.LIN, JsonNode.class);
    private final Map<String, Long> committed = new HashMap<>();

    LogNode() {
        on(Send.class, m -> {
            long offset = next.read("next-" + m.key()).orElse(0L);
            next.casOrCreate("next-" + m.key(), offset, offset + 1);
            messages.write(m.key() + "/" + offset, m.msg()); // blamed
            return new SendOk(offset);
        });
        on(Poll.class, m -> {
            var msgs = new TreeMap<String, List<Entry>>();
            m.offsets().forEach((key, offset) -> msgs.put(key, from(key, offset)));
            msgs.values().removeIf(List::isEmpty);
            return new PollOk(msgs);
        });
        on(CommitOffsets.class, m -> {
            m.offsets().forEach((key, offset) -> committed.merge(key, offset, Math::max));
            return new CommitOffsetsOk();
        });
        on(ListCommittedOffsets.class, m -> {
            var offsets = new HashMap<>(committed);
            offsets.keySet().retainAll(m.keys());
            return new ListCommittedOffsetsOk(offsets);
        });
    }

    private List<Entry> from(String key, int offset) {
        var entries = new ArrayList<Entry>();
        while (true) {
            int at = offset + entries.size();
            var message = messages.read(key + "/" + at);
            if (message.isEmpty()) return entries;
            entries.add(new Entry(at, message.get()));
        }
    }

    void main() {
        serve();
    }
}
