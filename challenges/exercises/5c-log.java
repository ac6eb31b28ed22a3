///usr/bin/env true; exec "$(dirname "$0")/../../jbang" run "$0" "$@"
//JAVA 25+
//SOURCES ../../shared/node/*.java
//SOURCES ../../shared/kv/*.java
//MAIN Stage5c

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

/**
 * Stage 5c: the logs of stage 5b, with as few messages between the servers as you can manage. There is no fixed limit.
 *
 * <p>This node keeps a counter per log and an entry per message in lin-kv. To save messages, it caches the counters. But
 * its consumers miss messages. Make it correct, and then make it cheap.
 */
final class Stage5c extends Node {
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

    private final Kv<Long> numbers = new Kv<>(this, Kv.LIN, Long.class);
    private final Kv<JsonNode> messages = new Kv<>(this, Kv.LIN, JsonNode.class);
    private final Map<String, Long> cachedCounters = new HashMap<>();

    Stage5c() {
        on(Send.class, this::append);
        on(Poll.class, this::poll);
        on(CommitOffsets.class, request -> {
            request.offsets().forEach(this::commit);
            return new CommitOffsetsOk();
        });
        on(ListCommittedOffsets.class, this::list);
    }

    // tag::attempt[]
    /** Tries the cached counter first, and reads the real one only after a conflict. */
    private SendOk append(Send request) {
        String key = request.key();
        long offset = cachedCounter(key);
        while (!numbers.casOrCreate("next " + key, offset, offset + 1)) {
            offset = readCounter(key);
        }
        cachedCounters.merge(key, offset + 1, Math::max);
        messages.write("message " + offset + " " + key, request.msg());
        return new SendOk(offset);
    }

    /** Stops early at an offset that is taken but not yet written. */
    private List<Entry> page(String key, long from) {
        // TODO: Only this node's own sends update the cached counter.
        long end = cachedCounter(key);
        var page = new ArrayList<Entry>();
        for (long offset = from; offset < end; offset++) {
            var msg = messages.read("message " + offset + " " + key);
            if (msg.isEmpty()) {
                break;
            }
            page.add(new Entry(offset, msg.get()));
        }
        return page;
    }
    // end::attempt[]

    private long cachedCounter(String key) {
        if (!cachedCounters.containsKey(key)) {
            cachedCounters.merge(key, readCounter(key), Math::max);
        }
        return cachedCounters.get(key);
    }

    private long readCounter(String key) {
        return numbers.read("next " + key).orElse(0L);
    }

    private PollOk poll(Poll request) {
        var pages = new TreeMap<String, List<Entry>>();
        request.offsets().forEach((key, offset) -> {
            var page = page(key, offset);
            if (!page.isEmpty()) {
                pages.put(key, page);
            }
        });
        return new PollOk(pages);
    }

    /** Returns once the store holds this offset or a higher one. */
    private void commit(String key, long offset) {
        long committed = numbers.read("committed " + key).orElse(-1L);
        while (committed < offset && !numbers.casOrCreate("committed " + key, committed, offset)) {
            committed = numbers.read("committed " + key).orElseThrow();
        }
    }

    private ListCommittedOffsetsOk list(ListCommittedOffsets request) {
        var offsets = new TreeMap<String, Long>();
        for (var key : request.keys()) {
            numbers.read("committed " + key).ifPresent(offset -> offsets.put(key, offset));
        }
        return new ListCommittedOffsetsOk(offsets);
    }

    void main() {
        serve();
    }
}
