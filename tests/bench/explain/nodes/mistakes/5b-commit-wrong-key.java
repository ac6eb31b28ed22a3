// cause: wrong key: commits are written under "commit_"+key but listed from "commit-"+key, so list_committed_offsets
// is always empty.

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import kv.Kv;
import node.Node;
import node.Request;
import tools.jackson.core.type.TypeReference;

public class Shared extends Node {
    record Send(String key, int msg) implements Request<SendOk> {}

    record SendOk(int offset) {}

    record Poll(Map<String, Integer> offsets) implements Request<PollOk> {}

    record PollOk(Map<String, List<List<Integer>>> msgs) {}

    record CommitOffsets(Map<String, Integer> offsets) implements Request<CommitOffsetsOk> {}

    record CommitOffsetsOk() {}

    record ListCommittedOffsets(List<String> keys) implements Request<ListCommittedOffsetsOk> {}

    record ListCommittedOffsetsOk(Map<String, Integer> offsets) {}

    final Kv<List<Integer>> logs = new Kv<>(this, Kv.LIN, new TypeReference<List<Integer>>() {});
    final Kv<Integer> marks = new Kv<>(this, Kv.LIN, Integer.class);

    Shared() {
        on(Send.class, s -> {
            for (; ; ) {
                List<Integer> before = logs.read("log-" + s.key()).orElse(List.of());
                List<Integer> after =
                        Stream.concat(before.stream(), Stream.of(s.msg())).toList();
                if (logs.casOrCreate("log-" + s.key(), before, after)) {
                    return new SendOk(before.size());
                }
            }
        });
        on(Poll.class, p -> {
            Map<String, List<List<Integer>>> out = new TreeMap<>();
            p.offsets().forEach((key, start) -> {
                List<Integer> log = logs.read("log-" + key).orElse(List.of());
                out.put(
                        key,
                        IntStream.range(start, log.size())
                                .mapToObj(i -> List.of(i, log.get(i)))
                                .toList());
            });
            return new PollOk(out);
        });
        on(CommitOffsets.class, c -> {
            c.offsets().forEach((key, offset) -> raise("commit_" + key, offset));
            return new CommitOffsetsOk();
        });
        on(ListCommittedOffsets.class, l -> {
            Map<String, Integer> out = new TreeMap<>();
            for (String key : l.keys()) {
                marks.read("commit-" + key).ifPresent(o -> out.put(key, o));
            }
            return new ListCommittedOffsetsOk(out);
        });
    }

    void raise(String name, int offset) {
        for (; ; ) {
            int old = marks.read(name).orElse(-1);
            if (old >= offset || marks.casOrCreate(name, old, offset)) {
                return;
            }
        }
    }

    public static void main(String[] args) {
        new Shared().serve();
    }
}
