//SOURCES ../../../../shared/node/*.java
//MAIN Stage5a

import com.fasterxml.jackson.annotation.JsonFormat;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import node.Node;
import node.Request;
import tools.jackson.databind.JsonNode;

final class Stage5a extends Node {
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

    private static final int MAX_BACKLOG = 1000;

    private final Map<String, List<Entry>> logs = new HashMap<>();
    private final Map<String, Long> committed = new HashMap<>();
    private long nextOffset;

    Stage5a() {
        on(Send.class, request -> {
            var entry = new Entry(nextOffset++, request.msg());
            var log = logs.computeIfAbsent(request.key(), unused -> new ArrayList<>());
            log.add(entry);
            if (log.size() > MAX_BACKLOG) {
                log.removeFirst();
            }
            return new SendOk(entry.offset());
        });
        on(Poll.class, request -> {
            var pages = new TreeMap<String, List<Entry>>();
            request.offsets().forEach((key, offset) -> {
                var log = logs.getOrDefault(key, List.of());
                var page =
                        log.stream().filter(entry -> entry.offset() >= offset).toList();
                if (!page.isEmpty()) {
                    pages.put(key, page);
                }
            });
            return new PollOk(pages);
        });
        on(CommitOffsets.class, request -> {
            request.offsets().forEach((key, offset) -> committed.merge(key, offset, Math::max));
            return new CommitOffsetsOk();
        });
        on(ListCommittedOffsets.class, request -> {
            var offsets = new TreeMap<>(committed);
            offsets.keySet().retainAll(request.keys());
            return new ListCommittedOffsetsOk(offsets);
        });
    }

    void main() {
        serve();
    }
}
