// cause: off-by-one: append returns size() after the add, one more than the index at which poll shows the message.

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import node.Node;
import node.Request;

public class Topics extends Node {
    record Send(String key, int msg) implements Request<SendOk> {}

    record SendOk(int offset) {}

    record Poll(Map<String, Integer> offsets) implements Request<PollOk> {}

    record PollOk(Map<String, List<List<Integer>>> msgs) {}

    record CommitOffsets(Map<String, Integer> offsets) implements Request<CommitOffsetsOk> {}

    record CommitOffsetsOk() {}

    record ListCommittedOffsets(List<String> keys) implements Request<ListCommittedOffsetsOk> {}

    record ListCommittedOffsetsOk(Map<String, Integer> offsets) {}

    static class Topic {
        final ArrayList<Integer> entries = new ArrayList<>();
        Integer committed;

        int append(int msg) {
            entries.add(msg);
            return entries.size();
        }

        List<List<Integer>> since(int offset) {
            List<List<Integer>> out = new ArrayList<>();
            for (int i = offset; i < entries.size(); i++) {
                out.add(List.of(i, entries.get(i)));
            }
            return out;
        }
    }

    final Map<String, Topic> topics = new HashMap<>();

    Topic topic(String key) {
        return topics.computeIfAbsent(key, k -> new Topic());
    }

    Topics() {
        on(Send.class, s -> new SendOk(topic(s.key()).append(s.msg())));
        on(Poll.class, p -> {
            Map<String, List<List<Integer>>> res = new TreeMap<>();
            p.offsets().forEach((k, o) -> res.put(k, topic(k).since(o)));
            return new PollOk(res);
        });
        on(CommitOffsets.class, c -> {
            c.offsets().forEach((k, o) -> {
                Topic t = topic(k);
                if (t.committed == null || o > t.committed) {
                    t.committed = o;
                }
            });
            return new CommitOffsetsOk();
        });
        on(ListCommittedOffsets.class, l -> {
            Map<String, Integer> res = new TreeMap<>();
            for (String k : l.keys()) {
                if (topic(k).committed != null) {
                    res.put(k, topic(k).committed);
                }
            }
            return new ListCommittedOffsetsOk(res);
        });
    }

    public static void main(String[] args) {
        new Topics().serve();
    }
}
