///usr/bin/env true; exec "$(dirname "$0")/../../jbang" run "$0" "$@"
//JAVA 25+
//SOURCES ../../shared/node/*.java
//SOURCES ../../shared/kv/*.java
//SOURCES 5b-entry-a-message.java
//MAIN ListNode

// idea: One lin-kv list per key, appended by CAS
// source: github.com/denpeshkov/gossip-glomers, 5b
// passes: 5b
// survives: partition, one-way, link, spike, slow, pause, crash, clock

import java.util.ArrayList;
import java.util.List;
import kv.Kv;
import tools.jackson.core.type.TypeReference;
import tools.jackson.databind.JsonNode;

/**
 * A key's whole log is one value in lin-kv, which a send replaces by compare-and-set. A message gets its offset and is
 * stored in one step, so there are no gaps. But every send transfers the whole log, and costs more than the last.
 */
final class ListNode extends EntryNode {
    private final Kv<List<JsonNode>> lists = new Kv<>(this, Kv.LIN, new TypeReference<List<JsonNode>>() {});

    // tag::step[]
    @Override
    long append(String key, JsonNode msg) {
        while (true) {
            var log = readList(key);
            var longer = new ArrayList<>(log);
            longer.add(msg);
            boolean isAppended = lists.casOrCreate("log " + key, log, longer);
            if (isAppended) {
                return log.size();
            }
        }
    }
    // end::step[]

    @Override
    List<Entry> entries(String key, long from) {
        var log = readList(key);
        var entries = new ArrayList<Entry>();
        for (int offset = Math.clamp(from, 0, log.size()); offset < log.size(); offset++) {
            entries.add(new Entry(offset, log.get(offset)));
        }
        return entries;
    }

    private List<JsonNode> readList(String key) {
        return retry(() -> lists.read("log " + key)).orElse(List.of());
    }

    @Override
    void main() {
        serve();
    }
}
