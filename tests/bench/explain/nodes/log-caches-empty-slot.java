///usr/bin/env true; exec "$(dirname "$0")/../../../../jbang" run "$0" "$@"
//JAVA 25+
//SOURCES ../../../../shared/node/*.java
//SOURCES ../../../../shared/kv/*.java
//MAIN EmptySlotNode

import com.fasterxml.jackson.annotation.JsonFormat;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import kv.Kv;
import node.Node;
import node.Request;
import tools.jackson.databind.JsonNode;

/** Keeps each message in a slot of lin-kv. The bug: it also caches that a slot is still empty. */
final class EmptySlotNode extends Node {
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

    private final Kv<JsonNode> slots = new Kv<>(this, Kv.LIN, JsonNode.class);
    private final Kv<Long> numbers = new Kv<>(this, Kv.LIN, Long.class);

    /** A slot is written once, so what was read from it can be kept. */
    private final Map<String, Optional<JsonNode>> cache = new HashMap<>();

    EmptySlotNode() {
        on(Send.class, this::append);
        on(Poll.class, this::poll);
        on(CommitOffsets.class, this::commit);
        on(ListCommittedOffsets.class, this::list);
    }

    private SendOk append(Send request) {
        long offset;
        do {
            offset = numbers.read("next/" + request.key()).orElse(0L);
        } while (!numbers.casOrCreate("next/" + request.key(), offset, offset + 1));
        String name = "slot/" + request.key() + "/" + offset;
        slots.write(name, request.msg());
        cache.put(name, Optional.of(request.msg()));
        return new SendOk(offset);
    }

    private Optional<JsonNode> slot(String key, long offset) {
        String name = "slot/" + key + "/" + offset;
        var found = cache.get(name);
        if (found == null) {
            found = slots.read(name);
            cache.putIfAbsent(name, found);
        }
        return found;
    }

    private PollOk poll(Poll request) {
        var pages = new TreeMap<String, List<Entry>>();
        request.offsets().forEach((key, from) -> {
            long end = Math.min(numbers.read("next/" + key).orElse(0L), from + 20);
            var page = new ArrayList<Entry>();
            for (long offset = from; offset < end; offset++) {
                var msg = slot(key, offset);
                if (msg.isEmpty()) {
                    break; // Its sender has not written it yet.
                }
                page.add(new Entry(offset, msg.get()));
            }
            if (!page.isEmpty()) {
                pages.put(key, page);
            }
        });
        return new PollOk(pages);
    }

    private CommitOffsetsOk commit(CommitOffsets request) {
        request.offsets().forEach((key, offset) -> {
            long old;
            do {
                old = numbers.read("commit/" + key).orElse(-1L);
            } while (offset > old && !numbers.casOrCreate("commit/" + key, old, offset));
        });
        return new CommitOffsetsOk();
    }

    private ListCommittedOffsetsOk list(ListCommittedOffsets request) {
        var offsets = new TreeMap<String, Long>();
        for (var key : request.keys()) {
            numbers.read("commit/" + key).ifPresent(offset -> offsets.put(key, offset));
        }
        return new ListCommittedOffsetsOk(offsets);
    }

    void main() {
        serve();
    }
}
