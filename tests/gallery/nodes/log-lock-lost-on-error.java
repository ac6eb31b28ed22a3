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
import node.Loop;
import node.Node;
import tools.jackson.core.type.TypeReference;
import tools.jackson.databind.JsonNode;

/** Each key has an owner by its hash, which keeps the log in lin-kv and writes one message after the other. */
final class LogNode extends Node implements LogMessages {
    private final Kv<List<JsonNode>> lists = new Kv<>(this, Kv.LIN, new TypeReference<List<JsonNode>>() {});
    private final Kv<Long> offsets = new Kv<>(this, Kv.LIN, Long.class);
    private final Map<String, Loop.Await<Void>> lastSends = new HashMap<>();

    LogNode() {
        on(Send.class, m -> {
            if (!owner(m.key()).equals(id())) return rpc(owner(m.key()), m);
            var before = lastSends.get(m.key());
            Loop.Await<Void> done = promise();
            lastSends.put(m.key(), done);
            if (before != null) before.get(); // blamed
            var log = new ArrayList<>(lists.read("log " + m.key()).orElse(List.of()));
            log.add(m.msg());
            lists.write("log " + m.key(), log); // blamed
            done.complete(null);
            return new SendOk(log.size() - 1);
        });
        on(Poll.class, m -> {
            var msgs = new TreeMap<String, List<Entry>>();
            m.offsets().forEach((key, offset) -> {
                var log = lists.read("log " + key).orElse(List.of());
                var page = new ArrayList<Entry>();
                for (int i = offset.intValue(); i < log.size(); i++) page.add(new Entry(i, log.get(i)));
                if (!page.isEmpty()) msgs.put(key, page);
            });
            return new PollOk(msgs);
        });
        on(CommitOffsets.class, m -> {
            m.offsets().forEach((key, offset) -> {
                while (true) {
                    long before = offsets.read("committed " + key).orElse(-1L);
                    if (offset <= before || offsets.casOrCreate("committed " + key, before, offset)) return;
                }
            });
            return new CommitOffsetsOk();
        });
        on(ListCommittedOffsets.class, m -> {
            var found = new TreeMap<String, Long>();
            for (var key : m.keys()) offsets.read("committed " + key).ifPresent(offset -> found.put(key, offset));
            return new ListCommittedOffsetsOk(found);
        });
    }

    private String owner(String key) {
        return nodes().get(Math.floorMod(key.hashCode(), nodes().size()));
    }

    void main() {
        serve();
    }
}
