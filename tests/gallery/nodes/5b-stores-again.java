///usr/bin/env jbang "$0" "$@" ; exit $?
//JAVA 25+
//DEPS tools.jackson.core:jackson-databind:3.3.0
//SOURCES ../../../shared/node/*.java
//SOURCES ../../../shared/kv/*.java
//SOURCES parts/BaseLogNode.java
//MAIN LogNode

// run: 5b --time-limit 5 --rate 200 --faults service-timeout
// caught for: duplicate
// seeds: 20
// look-alike: tests/gallery/nodes/5b-claims-places.java

import java.util.ArrayList;
import java.util.List;
import kv.Kv;
import tools.jackson.core.type.TypeReference;
import tools.jackson.databind.JsonNode;

/**
 * When the store does not answer a compare-and-set the message is appended once more. But the store may have done it, and only
 * the answer is missing.
 */
final class LogNode extends BaseLogNode {
    private final Kv<List<JsonNode>> logs = new Kv<>(this, Kv.LIN, new TypeReference<>() {});

    LogNode() {
        on(Send.class, m -> retry(() -> new SendOk(append(m.key(), m.msg()))));
        on(Poll.class, m -> poll(m.offsets()));
        ignoreCommits();
    }

    private int append(String key, JsonNode message) {
        while (true) {
            var log = logs.read(key).orElse(List.of());
            var longer = new ArrayList<>(log);
            longer.add(message);
            if (logs.casOrCreate(key, log, longer)) return log.size();
        }
    }

    @Override
    List<Entry> from(String key, int offset) {
        var log = logs.read(key).orElse(List.of());
        var entries = new ArrayList<Entry>();
        for (int at = offset; at < log.size(); at++) entries.add(new Entry(at, log.get(at)));
        return entries;
    }

    void main() {
        serve();
    }
}
