import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import kv.Kv;
import node.Node;
import node.Request;

final class KvLog extends Node {
    record Send(String key, long msg) implements Request<SendOk> {}

    record SendOk(long offset) {}

    record Poll(Map<String, Long> offsets) implements Request<PollOk> {}

    record PollOk(Map<String, List<List<Long>>> msgs) {}

    record CommitOffsets(Map<String, Long> offsets) implements Request<CommitOffsetsOk> {}

    record CommitOffsetsOk() {}

    record ListCommittedOffsets(List<String> keys) implements Request<ListCommittedOffsetsOk> {}

    record ListCommittedOffsetsOk(Map<String, Long> offsets) {}

    private final Kv<Long> kv = new Kv<>(this, Kv.LIN, Long.class);

    KvLog() {
        on(Send.class, this::onSend);
        on(Poll.class, this::onPoll);
        on(CommitOffsets.class, this::onCommit);
        on(ListCommittedOffsets.class, this::onList);
    }

    private SendOk onSend(Send send) {
        long offset;
        do {
            offset = kv.read("next/" + send.key()).orElse(0L);
        } while (!kv.casOrCreate("next/" + send.key(), offset, offset + 1));
        kv.write("msg/" + send.key() + "/" + offset, send.msg());
        return new SendOk(offset);
    }

    private PollOk onPoll(Poll poll) {
        Map<String, List<List<Long>>> msgs = new HashMap<>();
        for (var wanted : poll.offsets().entrySet()) {
            String key = wanted.getKey();
            long end = kv.read("next/" + key).orElse(0L);
            for (long offset = wanted.getValue(); offset < end; offset++) {
                Optional<Long> msg = kv.read("msg/" + key + "/" + offset);
                if (msg.isEmpty()) {
                    continue;
                }
                msgs.computeIfAbsent(key, k -> new ArrayList<>()).add(List.of(offset, msg.get()));
            }
        }
        return new PollOk(msgs);
    }

    private CommitOffsetsOk onCommit(CommitOffsets commit) {
        commit.offsets().forEach((key, offset) -> {
            while (true) {
                long old = kv.read("commit/" + key).orElse(-1L);
                if (old >= offset || kv.casOrCreate("commit/" + key, old, offset)) {
                    break;
                }
            }
        });
        return new CommitOffsetsOk();
    }

    private ListCommittedOffsetsOk onList(ListCommittedOffsets list) {
        Map<String, Long> offsets = new HashMap<>();
        list.keys().forEach(key -> kv.read("commit/" + key).ifPresent(o -> offsets.put(key, o)));
        return new ListCommittedOffsetsOk(offsets);
    }

    void main() {
        serve();
    }
}
