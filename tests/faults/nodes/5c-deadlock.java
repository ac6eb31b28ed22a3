//JAVA 25+
//DEPS tools.jackson.core:jackson-databind:3.3.0
//SOURCES ../../../shared/node/*.java
//MAIN DeadlockNode

import com.fasterxml.jackson.annotation.JsonFormat;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import node.Mutex;
import node.Node;
import node.Request;

/**
 * A wrong solution to stage 5c. The first node keeps all logs, and the other forwards requests to it. After its tenth
 * send, the forwarding node takes a lock that it holds already. From then on its sends block, and all else works.
 */
final class DeadlockNode extends Node {
    private static final int SENDS_PER_REPORT = 10;

    record Send(String key, long msg) implements Request<SendOk> {}

    record SendOk(long offset) {}

    record Poll(Map<String, Long> offsets) implements Request<PollOk> {}

    record PollOk(Map<String, List<Entry>> msgs) {}

    @JsonFormat(shape = JsonFormat.Shape.ARRAY)
    record Entry(long offset, long msg) {}

    record CommitOffsets(Map<String, Long> offsets) implements Request<CommitOffsetsOk> {}

    record CommitOffsetsOk() {}

    record ListCommittedOffsets(List<String> keys) implements Request<ListCommittedOffsetsOk> {}

    record ListCommittedOffsetsOk(Map<String, Long> offsets) {}

    private final Map<String, List<Entry>> logs = new HashMap<>();
    private final Map<String, Long> committed = new HashMap<>();
    private final Mutex statistics = new Mutex(this);
    private int forwardedSends;

    DeadlockNode() {
        on(Send.class, request -> isLeader() ? append(request) : forward(request));
        on(Poll.class, request -> isLeader() ? poll(request) : rpc(leader(), request));
        on(CommitOffsets.class, request -> isLeader() ? commit(request) : rpc(leader(), request));
        on(ListCommittedOffsets.class, request -> isLeader() ? list(request) : rpc(leader(), request));
    }

    private String leader() {
        return nodes().getFirst();
    }

    private boolean isLeader() {
        return id().equals(leader());
    }

    private SendOk forward(Send request) {
        statistics.run(() -> {
            forwardedSends++;
            if (forwardedSends % SENDS_PER_REPORT == 0) {
                report();
            }
        });
        return rpc(leader(), request);
    }

    private void report() {
        statistics.run(() -> log("forwarded " + forwardedSends + " sends"));
    }

    private SendOk append(Send request) {
        List<Entry> log = logs.computeIfAbsent(request.key(), _ -> new ArrayList<>());
        log.add(new Entry(log.size(), request.msg()));
        return new SendOk(log.size() - 1);
    }

    private PollOk poll(Poll request) {
        var pages = new TreeMap<String, List<Entry>>();
        request.offsets().forEach((key, offset) -> {
            List<Entry> log = logs.getOrDefault(key, List.of());
            pages.put(key, log.stream().skip(offset).toList());
        });
        return new PollOk(pages);
    }

    private CommitOffsetsOk commit(CommitOffsets request) {
        request.offsets().forEach((key, offset) -> committed.merge(key, offset, Math::max));
        return new CommitOffsetsOk();
    }

    private ListCommittedOffsetsOk list(ListCommittedOffsets request) {
        var offsets = new TreeMap<>(committed);
        offsets.keySet().retainAll(request.keys());
        return new ListCommittedOffsetsOk(offsets);
    }

    void main() {
        serve();
    }
}
