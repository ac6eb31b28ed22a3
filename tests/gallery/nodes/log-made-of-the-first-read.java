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
import java.util.stream.LongStream;
import kv.Kv;
import node.Node;
import tools.jackson.databind.JsonNode;

/** Reads the log again when the compare-and-set fails, and then sets what it had made of the first read. */
final class LogNode extends Node implements LogMessages {
    private final Kv<JsonNode[]> kv = new Kv<>(this, Kv.LIN, JsonNode[].class);

    LogNode() {
        on(Send.class, m -> {
            var log = new ArrayList<>(read(m.key()));
            log.add(m.msg());
            var longer = log.toArray(JsonNode[]::new);
            while (!kv.casOrCreate(m.key(), read(m.key()).toArray(JsonNode[]::new), longer)) { // blamed
                // Somebody was quicker.
            }
            return new SendOk(log.size() - 1);
        });
        on(Poll.class, m -> {
            var msgs = new TreeMap<String, List<Entry>>();
            m.offsets().forEach((key, offset) -> msgs.put(key, page(read(key), offset)));
            return new PollOk(msgs);
        });
        on(CommitOffsets.class, m -> new CommitOffsetsOk());
        on(ListCommittedOffsets.class, m -> new ListCommittedOffsetsOk(Map.of()));
    }

    private List<JsonNode> read(String key) {
        return List.of(kv.read(key).orElse(new JsonNode[0]));
    }

    private static List<Entry> page(List<JsonNode> log, long from) {
        return LongStream.range(from, log.size())
                .mapToObj(offset -> new Entry(offset, log.get((int) offset)))
                .toList();
    }

    void main() {
        serve();
    }
}
