//SOURCES ../../../../shared/node/*.java
//SOURCES ../../../../shared/kv/*.java
//MAIN Stage5b

import com.fasterxml.jackson.annotation.JsonFormat;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import kv.Kv;
import node.Node;
import node.Request;
import tools.jackson.databind.JsonNode;

/** Reads its logs as a raw List, so their entries come back as lists. */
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

    private final Kv<List> kv = new Kv<>(this, Kv.LIN, List.class);
    private final Map<String, Long> committed = new HashMap<>();

    Stage5b() {
        on(Send.class, this::append);
        on(Poll.class, this::poll);
        on(CommitOffsets.class, this::commit);
        on(ListCommittedOffsets.class, this::list);
    }

    private SendOk append(Send request) {
        while (true) {
            List<Entry> log = kv.read(request.key()).orElse(new ArrayList<>());
            List<Entry> next = new ArrayList<>(log);
            next.add(new Entry(log.size(), request.msg()));
            if (kv.casOrCreate(request.key(), log, next)) {
                return new SendOk(log.size());
            }
        }
    }

    private PollOk poll(Poll request) {
        var pages = new TreeMap<String, List<Entry>>();
        request.offsets().forEach((key, offset) -> {
            List<Entry> log = kv.read(key).orElse(List.of());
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

    void main() {
        serve();
    }
}
