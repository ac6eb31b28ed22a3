///usr/bin/env jbang "$0" "$@" ; exit $?
//SOURCES ../../../shared/node/*.java
//SOURCES parts/BaseLogNode.java
//MAIN LogNode

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import kv.Kv;
import tools.jackson.databind.JsonNode;

/** Each message stands in lin-kv by itself, and a poll reads them one after the other. */
final class LogNode extends BaseLogNode {
    private final Kv<JsonNode> kv = new Kv<>(this, Kv.LIN, JsonNode.class);
    private final Map<String, Integer> sizes = new HashMap<>();

    LogNode() {
        on(Send.class, m -> {
            int offset = sizes.merge(m.key(), 1, Integer::sum) - 1;
            kv.write(m.key() + " " + offset, m.msg());
            return new SendOk(offset);
        });
        on(Poll.class, m -> poll(m.offsets()));
        ignoreCommits();
    }

    @Override
    List<Entry> from(String key, int offset) {
        var page = new ArrayList<Entry>();
        for (var msg = kv.read(key + " " + offset); msg.isPresent(); msg = kv.read(key + " " + (offset + page.size())))
            page.add(new Entry(offset + page.size(), msg.get()));
        return page;
    }
}
