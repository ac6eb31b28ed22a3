import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import node.Node;
import node.Request;

public class StringLog extends Node {
    record Send(String key, long msg) implements Request<SendOk> {}

    record SendOk(long offset) {}

    record Poll(Map<String, Long> offsets) implements Request<PollOk> {}

    record PollOk(Map<String, List<List<Long>>> msgs) {}

    record CommitOffsets(Map<String, Long> offsets) implements Request<CommitOffsetsOk> {}

    record CommitOffsetsOk() {}

    record ListCommittedOffsets(List<String> keys) implements Request<ListCommittedOffsetsOk> {}

    record ListCommittedOffsetsOk(Map<String, Long> offsets) {}

    final Map<String, TreeMap<String, Long>> topics = new HashMap<>();
    final Map<String, Long> committed = new HashMap<>();

    StringLog() {
        on(Send.class, req -> {
            TreeMap<String, Long> topic = topics.computeIfAbsent(req.key(), k -> new TreeMap<>());
            long offset = topic.size();
            topic.put(String.valueOf(offset), req.msg());
            return new SendOk(offset);
        });
        on(Poll.class, req -> {
            Map<String, List<List<Long>>> result = new TreeMap<>();
            req.offsets().forEach((key, from) -> {
                TreeMap<String, Long> topic = topics.get(key);
                if (topic == null) {
                    return;
                }
                List<List<Long>> page = new ArrayList<>();
                for (var e : topic.tailMap(String.valueOf(from)).entrySet()) {
                    page.add(List.of(Long.parseLong(e.getKey()), e.getValue()));
                }
                if (!page.isEmpty()) {
                    result.put(key, page);
                }
            });
            return new PollOk(result);
        });
        on(CommitOffsets.class, req -> {
            req.offsets().forEach((key, offset) -> committed.merge(key, offset, Math::max));
            return new CommitOffsetsOk();
        });
        on(ListCommittedOffsets.class, req -> {
            Map<String, Long> result = new TreeMap<>(committed);
            result.keySet().retainAll(req.keys());
            return new ListCommittedOffsetsOk(result);
        });
    }

    public static void main(String[] args) {
        new StringLog().serve();
    }
}
