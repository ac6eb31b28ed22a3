import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import kv.Kv;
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

    private final Kv<Long> store = new Kv<>(this, Kv.LIN, Long.class);
    private final Map<String, Long> committed = new HashMap<>();

    MyNode() {
        on(Send.class, r -> {
            long offset;
            do {
                offset = store.read("next/" + r.key()).orElse(0L);
            } while (!store.casOrCreate("next/" + r.key(), offset, offset + 1));
            store.write(r.key() + "/" + offset, r.msg());
            return new SendOk(offset);
        });
        on(Poll.class, r -> {
            Map<String, List<List<Long>>> out = new HashMap<>();
            r.offsets().forEach((key, from) -> {
                long end = store.read("next/" + key).orElse(0L);
                List<List<Long>> page = new ArrayList<>();
                for (long o = from; o < end; o++) {
                    Optional<Long> msg = store.read(key + "/" + o);
                    if (msg.isEmpty()) {
                        continue;
                    }
                    page.add(List.of(o, msg.get()));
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

    void main() {
        serve();
    }
}
