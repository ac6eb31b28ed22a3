///usr/bin/env jbang "$0" "$@" ; exit $?
//SOURCES ../../../shared/node/*.java
//SOURCES parts/BaseLogNode.java
//MAIN LogNode

// run: 5b --time-limit 5 --rate 200
// caught for: lost-write
// caught for: inconsistent-offsets
// seeds: 5
// look-alike: tests/gallery/nodes/5b-claims-places.java

import java.util.ArrayList;
import java.util.List;
import kv.Kv;
import tools.jackson.databind.JsonNode;

/** The next offset is counted by compare-and-set, and nobody looks whether it succeeded: two messages go to one place. */
final class LogNode extends BaseLogNode {
    private final Kv<Long> next = new Kv<>(this, Kv.LIN, Long.class);
    private final Kv<JsonNode> messages = new Kv<>(this, Kv.LIN, JsonNode.class);

    LogNode() {
        on(Send.class, m -> {
            long offset = next.read("next-" + m.key()).orElse(0L);
            next.casOrCreate("next-" + m.key(), offset, offset + 1);
            messages.write(m.key() + "/" + offset, m.msg()); // blamed
            return new SendOk(offset);
        });
        on(Poll.class, m -> pollWithoutEmptyKeys(m.offsets()));
        keepCommits();
    }

    @Override
    List<Entry> from(String key, int offset) {
        var entries = new ArrayList<Entry>();
        while (true) {
            int at = offset + entries.size();
            var message = messages.read(key + "/" + at);
            if (message.isEmpty()) return entries;
            entries.add(new Entry(at, message.get()));
        }
    }
}
