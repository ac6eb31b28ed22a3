//SOURCES ../../../../shared/node/*.java
//SOURCES ../../../../shared/kv/*.java
//MAIN Stage5b

import com.fasterxml.jackson.annotation.JsonFormat;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import node.Node;
import node.Parallel;
import node.Request;
import tools.jackson.databind.JsonNode;

final class Stage5b extends Node {
    record Send(String key, JsonNode msg) implements Request<SendOk> {}

    record SendOk(long offset) {}

    record Poll(Map<String, Long> offsets) implements Request<PollOk> {}

    record PollOk(Map<String, List<Entry>> msgs) {}

    /** On the wire: {@code [offset, msg]}. */
    @JsonFormat(shape = JsonFormat.Shape.ARRAY)
    record Entry(long offset, JsonNode msg) {}

    record CommitOffsets(Map<String, Long> offsets) implements Request<CommitOffsetsOk> {}

    record CommitOffsetsOk() {}

    record ListCommittedOffsets(List<String> keys) implements Request<ListCommittedOffsetsOk> {}

    record ListCommittedOffsetsOk(Map<String, Long> offsets) {}

    private final Map<String, List<Entry>> logs = new HashMap<>();
    private final Map<String, Long> committed = new HashMap<>();

    Stage5b() {
        on(Send.class, this::append);
        on(Poll.class, this::poll);
        on(CommitOffsets.class, this::commit);
        on(ListCommittedOffsets.class, this::list);
    }

    private String owner(String key) {
        return nodes().get(Math.floorMod(key.hashCode(), nodes().size()));
    }

    private Map<String, Map<String, Long>> byOwner(Map<String, Long> offsets) {
        var parts = new TreeMap<String, Map<String, Long>>();
        offsets.forEach((key, offset) ->
                parts.computeIfAbsent(owner(key), unused -> new TreeMap<>()).put(key, offset));
        return parts;
    }

    private SendOk append(Send request) {
        if (!owner(request.key()).equals(id())) {
            return rpc(owner(request.key()), request);
        }
        var log = logs.computeIfAbsent(request.key(), unused -> new ArrayList<>());
        long offset = log.size();
        log.add(new Entry(offset, request.msg()));
        return new SendOk(offset);
    }

    private PollOk poll(Poll request) {
        var pages = new TreeMap<String, List<Entry>>();
        byOwner(request.offsets()).forEach((node, part) -> {
            if (!node.equals(id())) {
                pages.putAll(rpc(node, new Poll(part)).msgs());
                return;
            }
            part.forEach((key, offset) -> {
                var log = logs.getOrDefault(key, List.of());
                if (offset < log.size()) {
                    pages.put(key, List.copyOf(log.subList(offset.intValue(), log.size())));
                }
            });
        });
        return new PollOk(pages);
    }

    private CommitOffsetsOk commit(CommitOffsets request) {
        for (var part : byOwner(request.offsets()).entrySet()) {
            if (!part.getKey().equals(id())) {
                return rpc(part.getKey(), new CommitOffsets(part.getValue()));
            }
            part.getValue().forEach((key, offset) -> committed.merge(key, offset, Math::max));
        }
        return new CommitOffsetsOk();
    }

    private ListCommittedOffsetsOk list(ListCommittedOffsets request) {
        var offsets = new TreeMap<String, Long>();
        Parallel.forEach(this, request.keys(), key -> {
            if (!owner(key).equals(id())) {
                offsets.putAll(
                        rpc(owner(key), new ListCommittedOffsets(List.of(key))).offsets());
            } else if (committed.containsKey(key)) {
                offsets.put(key, committed.get(key));
            }
        });
        return new ListCommittedOffsetsOk(offsets);
    }

    void main() {
        serve();
    }
}
