//SOURCES BaseLogNode.java

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import kv.Kv;
import tools.jackson.core.type.TypeReference;
import tools.jackson.databind.JsonNode;

/** Stores each log as one list in lin-kv. A subclass chooses its handlers. */
abstract class StoredLogNode extends BaseLogNode {
    final Kv<List<JsonNode>> lists = new Kv<>(this, Kv.LIN, new TypeReference<>() {});
    private final Kv<Long> commits = new Kv<>(this, Kv.LIN, Long.class);

    List<JsonNode> read(String key) {
        return lists.read(key).orElse(List.of());
    }

    SendOk append(String key, JsonNode message) {
        while (true) {
            List<JsonNode> log = read(key);
            var longer = new ArrayList<>(log);
            longer.add(message);
            boolean appended = lists.casOrCreate(key, log, longer);
            if (appended) {
                return new SendOk(log.size());
            }
        }
    }

    @Override
    List<Entry> from(String key, int offset) {
        List<JsonNode> log = read(key);
        var entries = new ArrayList<Entry>();
        for (int at = offset; at < log.size(); at++) {
            entries.add(new Entry(at, log.get(at)));
        }
        return entries;
    }

    @Override
    void commit(Map<String, Long> offsets) {
        offsets.forEach((key, offset) -> {
            boolean done = false;
            while (!done) {
                long before = commits.read("committed-" + key).orElse(-1L);
                done = before >= offset || commits.casOrCreate("committed-" + key, before, offset);
            }
        });
    }

    @Override
    Map<String, Long> committedOffsets(List<String> keys) {
        var offsets = new TreeMap<String, Long>();
        for (String key : keys) {
            commits.read("committed-" + key).ifPresent(offset -> offsets.put(key, offset));
        }
        return offsets;
    }
}
