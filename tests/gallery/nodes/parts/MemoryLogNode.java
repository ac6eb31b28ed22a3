//SOURCES BaseLogNode.java

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import tools.jackson.databind.JsonNode;

/** Stores logs in memory, with offsets from 0. A subclass chooses its handlers. */
abstract class MemoryLogNode extends BaseLogNode {
    final Map<String, List<Entry>> logs = new HashMap<>();

    List<Entry> logOf(String key) {
        return logs.computeIfAbsent(key, _ -> new ArrayList<>());
    }

    SendOk append(String key, JsonNode message) {
        List<Entry> log = logOf(key);
        log.add(new Entry(log.size(), message));
        return new SendOk(log.size() - 1);
    }

    @Override
    List<Entry> from(String key, int offset) {
        return from(logs.getOrDefault(key, List.of()), offset);
    }

    List<Entry> from(List<Entry> log, int offset) {
        return log.subList(Math.min(offset, log.size()), log.size());
    }
}
