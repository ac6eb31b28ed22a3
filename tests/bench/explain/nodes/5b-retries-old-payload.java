//SOURCES ../../../../shared/node/*.java
//SOURCES ../../../../shared/kv/*.java
//MAIN Stage5b

import com.fasterxml.jackson.annotation.JsonFormat;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import kv.Kv;
import node.Node;
import node.Parallel;
import node.Request;
import tools.jackson.databind.JsonNode;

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

    record Log(List<JsonNode> msgs) {
        static final Log EMPTY = new Log(List.of());

        Log plus(JsonNode msg) {
            var longer = new ArrayList<>(msgs);
            longer.add(msg);
            return new Log(longer);
        }
    }

    private final Kv<Log> logs = new Kv<>(this, Kv.LIN, Log.class);
    private final Kv<Long> numbers = new Kv<>(this, Kv.LIN, Long.class);

    Stage5b() {
        on(Send.class, this::append);
        on(Poll.class, this::poll);
        on(CommitOffsets.class, this::commit);
        on(ListCommittedOffsets.class, this::list);
    }

    private Log load(String key) {
        return logs.read("log " + key).orElse(Log.EMPTY);
    }

    private SendOk append(Send request) {
        Log base = load(request.key());
        Log next = base.plus(request.msg());
        while (!logs.casOrCreate("log " + request.key(), base, next)) {
            base = load(request.key());
        }
        return new SendOk(next.msgs().size() - 1);
    }

    private PollOk poll(Poll request) {
        var pages = new TreeMap<String, List<Entry>>();
        Parallel.forEach(this, request.offsets().keySet(), key -> {
            var msgs = load(key).msgs();
            var page = new ArrayList<Entry>();
            for (long offset = request.offsets().get(key); offset < msgs.size(); offset++) {
                page.add(new Entry(offset, msgs.get((int) offset)));
            }
            if (!page.isEmpty()) {
                pages.put(key, page);
            }
        });
        return new PollOk(pages);
    }

    private CommitOffsetsOk commit(CommitOffsets request) {
        Parallel.forEach(
                this,
                request.offsets().keySet(),
                key -> raise(key, request.offsets().get(key)));
        return new CommitOffsetsOk();
    }

    private void raise(String key, long offset) {
        long stored = numbers.read("committed " + key).orElse(-1L);
        while (stored < offset && !numbers.casOrCreate("committed " + key, stored, offset)) {
            stored = numbers.read("committed " + key).orElseThrow();
        }
    }

    private ListCommittedOffsetsOk list(ListCommittedOffsets request) {
        var offsets = new TreeMap<String, Long>();
        Parallel.forEach(this, request.keys(), key -> {
            numbers.read("committed " + key).ifPresent(offset -> offsets.put(key, offset));
        });
        return new ListCommittedOffsetsOk(offsets);
    }

    void main() {
        serve();
    }
}
