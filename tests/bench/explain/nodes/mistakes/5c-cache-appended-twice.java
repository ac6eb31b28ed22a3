import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import node.Node;
import node.Request;

// The first node owns every log. The other keeps a cache and only fetches what it lacks.
public class CachedLog extends Node {
    record Send(String key, long msg) implements Request<SendOk> {}

    record SendOk(long offset) {}

    record Poll(Map<String, Long> offsets) implements Request<PollOk> {}

    record PollOk(Map<String, List<List<Long>>> msgs) {}

    record CommitOffsets(Map<String, Long> offsets) implements Request<CommitOffsetsOk> {}

    record CommitOffsetsOk() {}

    record ListCommittedOffsets(List<String> keys) implements Request<ListCommittedOffsetsOk> {}

    record ListCommittedOffsetsOk(Map<String, Long> offsets) {}

    record Fetch(Map<String, Integer> have) implements Request<FetchOk> {}

    record FetchOk(Map<String, List<Long>> tails) {}

    final Map<String, List<Long>> logs = new HashMap<>();
    final Map<String, Long> committed = new HashMap<>();

    CachedLog() {
        on(Send.class, req -> {
            if (!isLeader()) {
                return rpc(nodes().get(0), req);
            }
            logFor(req.key()).add(req.msg());
            return new SendOk(logFor(req.key()).size() - 1);
        });
        on(Fetch.class, req -> {
            Map<String, List<Long>> tails = new TreeMap<>();
            req.have().forEach((key, n) -> {
                List<Long> log = logFor(key);
                tails.put(key, new ArrayList<>(log.subList(Math.min(n, log.size()), log.size())));
            });
            return new FetchOk(tails);
        });
        on(Poll.class, req -> {
            if (!isLeader()) {
                refresh(req.offsets().keySet());
            }
            Map<String, List<List<Long>>> result = new TreeMap<>();
            req.offsets().forEach((key, from) -> {
                List<List<Long>> page = new ArrayList<>();
                for (long i = from; i < logFor(key).size(); i++) {

                    page.add(List.of(i, logFor(key).get((int) i)));
                }
                if (!page.isEmpty()) {
                    result.put(key, page);
                }
            });
            return new PollOk(result);
        });
        on(CommitOffsets.class, req -> {
            if (!isLeader()) {
                return rpc(nodes().get(0), req);
            }
            req.offsets().forEach((key, offset) -> committed.merge(key, offset, Math::max));
            return new CommitOffsetsOk();
        });
        on(ListCommittedOffsets.class, req -> {
            if (!isLeader()) {
                return rpc(nodes().get(0), req);
            }
            Map<String, Long> result = new TreeMap<>(committed);
            result.keySet().retainAll(req.keys());
            return new ListCommittedOffsetsOk(result);
        });
    }

    void refresh(Set<String> keys) {
        Map<String, Integer> have = new TreeMap<>();
        for (String key : keys) {
            have.put(key, logFor(key).size());
        }
        FetchOk reply = rpc(nodes().get(0), new Fetch(have));
        reply.tails().forEach((key, tail) -> logFor(key).addAll(tail));
    }

    boolean isLeader() {
        return id().equals(nodes().get(0));
    }

    List<Long> logFor(String key) {
        return logs.computeIfAbsent(key, k -> new ArrayList<>());
    }

    public static void main(String[] args) {
        new CachedLog().serve();
    }
}
