import com.fasterxml.jackson.annotation.JsonFormat;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import node.Node;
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
        on(Send.class, request -> {
            var owner = ownerOf(request.key());
            return owner.equals(id()) ? append(request) : rpc(owner, request);
        });
        on(Poll.class, request -> {
            if (request.offsets().isEmpty()) {
                return new PollOk(Map.of());
            }
            var owner = ownerOf(request.offsets().keySet().iterator().next());
            return owner.equals(id()) ? poll(request) : rpc(owner, request);
        });
        on(CommitOffsets.class, request -> id().equals("n0") ? commit(request) : rpc("n0", request));
        on(ListCommittedOffsets.class, request -> id().equals("n0") ? list(request) : rpc("n0", request));
    }

    private SendOk append(Send request) {
        var log = logs.computeIfAbsent(request.key(), unused -> new ArrayList<>());
        long offset = log.size();
        log.add(new Entry(offset, request.msg()));
        return new SendOk(offset);
    }

    private PollOk poll(Poll request) {
        var pages = new TreeMap<String, List<Entry>>();
        request.offsets().forEach((key, offset) -> {
            var log = logs.getOrDefault(key, List.of());
            if (offset < log.size()) {
                pages.put(key, List.copyOf(log.subList(offset.intValue(), log.size())));
            }
        });
        return new PollOk(pages);
    }

    private CommitOffsetsOk commit(CommitOffsets request) {
        request.offsets().forEach((key, offset) -> committed.merge(key, offset, Math::max));
        return new CommitOffsetsOk();
    }

    private ListCommittedOffsetsOk list(ListCommittedOffsets request) {
        var offsets = new TreeMap<String, Long>();
        for (var key : request.keys()) {
            if (committed.containsKey(key)) {
                offsets.put(key, committed.get(key));
            }
        }
        return new ListCommittedOffsetsOk(offsets);
    }

    private String ownerOf(String key) {
        return nodes().get(Math.floorMod(key.hashCode(), nodes().size()));
    }

    void main() {
        serve();
    }
}
