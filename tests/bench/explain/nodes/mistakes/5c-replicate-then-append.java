import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import node.Node;
import node.Request;

final class MyNode extends Node {
    record Send(String key, long msg) implements Request<SendOk> {}

    record SendOk(long offset) {}

    record Poll(Map<String, Long> offsets) implements Request<PollOk> {}

    record PollOk(Map<String, List<List<Long>>> msgs) {}

    record CommitOffsets(Map<String, Long> offsets) implements Request<CommitOffsetsOk> {}

    record CommitOffsetsOk() {}

    record ListCommittedOffsets(List<String> keys) implements Request<ListCommittedOffsetsOk> {}

    record ListCommittedOffsetsOk(Map<String, Long> offsets) {}

    record Copy(String key, long offset, long msg) implements Request<CopyOk> {}

    record CopyOk() {}

    private final Map<String, Map<Long, Long>> logs = new HashMap<>();
    private final Map<String, Long> committed = new HashMap<>();

    MyNode() {
        on(Send.class, r -> {
            String owner = nodes().get(Math.floorMod(r.key().hashCode(), nodes().size()));
            if (!owner.equals(id())) {
                return rpc(owner, r);
            }
            long offset = logOf(r.key()).size();
            for (String p : peers()) {
                rpc(p, new Copy(r.key(), offset, r.msg()));
            }
            logOf(r.key()).put(offset, r.msg());
            return new SendOk(offset);
        });
        on(Copy.class, c -> {
            logOf(c.key()).put(c.offset(), c.msg());
            return new CopyOk();
        });
        on(Poll.class, r -> {
            Map<String, List<List<Long>>> out = new HashMap<>();
            r.offsets().forEach((key, from) -> {
                List<List<Long>> page = new ArrayList<>();
                for (long o = from; logOf(key).containsKey(o); o++) {

                    page.add(List.of(o, logOf(key).get(o)));
                }
                out.put(key, page);
            });
            return new PollOk(out);
        });
        on(CommitOffsets.class, r -> {
            if (!id().equals("n0")) {
                return rpc("n0", r);
            }
            r.offsets().forEach((k, o) -> committed.merge(k, o, Math::max));
            return new CommitOffsetsOk();
        });
        on(ListCommittedOffsets.class, r -> {
            if (!id().equals("n0")) {
                return rpc("n0", r);
            }
            Map<String, Long> out = new HashMap<>(committed);
            out.keySet().retainAll(r.keys());
            return new ListCommittedOffsetsOk(out);
        });
    }

    private Map<Long, Long> logOf(String key) {
        return logs.computeIfAbsent(key, k -> new TreeMap<>());
    }

    void main() {
        serve();
    }
}
