import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import node.Node;
import node.Request;

/** Each key lives on one node. The other one forwards. */
final class Sharded extends Node {
    record Send(String key, long msg) implements Request<SendOk> {}

    record SendOk(long offset) {}

    record Poll(Map<String, Long> offsets) implements Request<PollOk> {}

    record PollOk(Map<String, List<List<Long>>> msgs) {}

    record CommitOffsets(Map<String, Long> offsets) implements Request<CommitOffsetsOk> {}

    record CommitOffsetsOk() {}

    record ListCommittedOffsets(List<String> keys) implements Request<ListCommittedOffsetsOk> {}

    record ListCommittedOffsetsOk(Map<String, Long> offsets) {}

    private final Map<String, List<Long>> logs = new HashMap<>();
    private final Map<String, Long> committed = new HashMap<>();

    Sharded() {
        on(Send.class, s -> {
            if (!owner(s.key()).equals(id())) {
                return rpc(owner(s.key()), s);
            }
            var log = logs.computeIfAbsent(s.key(), k -> new ArrayList<>());
            log.add(s.msg());
            return new SendOk(log.size() - 1);
        });
        on(Poll.class, p -> {
            var msgs = new HashMap<String, List<List<Long>>>();
            byOwner(p.offsets())
                    .forEach((owner, part) -> msgs.putAll(
                            owner.equals(id())
                                    ? pollHere(part)
                                    : rpc(owner, new Poll(part)).msgs()));
            return new PollOk(msgs);
        });
        on(CommitOffsets.class, c -> {
            byOwner(c.offsets()).forEach((owner, part) -> {
                if (owner.equals(id())) {
                    part.forEach((key, offset) -> committed.merge(key, offset, Math::max));
                } else {
                    rpc(owner, new CommitOffsets(part));
                }
            });
            return new CommitOffsetsOk();
        });
        on(ListCommittedOffsets.class, l -> {
            var offsets = new HashMap<>(committed);
            offsets.keySet().retainAll(l.keys());
            return new ListCommittedOffsetsOk(offsets);
        });
    }

    private String owner(String key) {
        return nodes().get(Math.floorMod(key.hashCode(), nodes().size()));
    }

    private Map<String, Map<String, Long>> byOwner(Map<String, Long> offsets) {
        return offsets.entrySet().stream()
                .collect(Collectors.groupingBy(
                        e -> owner(e.getKey()), Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue)));
    }

    private Map<String, List<List<Long>>> pollHere(Map<String, Long> offsets) {
        var msgs = new HashMap<String, List<List<Long>>>();
        offsets.forEach((key, from) -> {
            var log = logs.getOrDefault(key, List.of());
            for (long i = from; i < log.size(); i++) {
                msgs.computeIfAbsent(key, k -> new ArrayList<>()).add(List.of(i, log.get((int) i)));
            }
        });
        return msgs;
    }

    void main() {
        serve();
    }
}
