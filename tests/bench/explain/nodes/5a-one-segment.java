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

/** A poll from an offset between two segments reads the earlier one, and gets nothing. */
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

    private static final int SEGMENT_SIZE = 8;

    /** By key, the segments by their first offset. Offsets come from one counter, so each log has gaps. */
    private final Map<String, TreeMap<Long, List<Entry>>> logs = new HashMap<>();

    private final Map<String, Long> committed = new HashMap<>();
    private long nextOffset;

    Stage5a() {
        on(Send.class, request -> {
            var entry = new Entry(nextOffset++, request.msg());
            var segments = logs.computeIfAbsent(request.key(), unused -> new TreeMap<>());
            if (segments.isEmpty() || segments.lastEntry().getValue().size() == SEGMENT_SIZE) {
                segments.put(entry.offset(), new ArrayList<>());
            }
            segments.lastEntry().getValue().add(entry);
            return new SendOk(entry.offset());
        });
        on(Poll.class, request -> {
            var pages = new TreeMap<String, List<Entry>>();
            request.offsets().forEach((key, offset) -> {
                var page = logs.containsKey(key) ? page(logs.get(key), offset) : List.<Entry>of();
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

    /** A poll reads from one segment. */
    private List<Entry> page(TreeMap<Long, List<Entry>> segments, long offset) {
        var segment = segments.floorEntry(Math.max(offset, segments.firstKey()));
        var page = segment.getValue().stream()
                .filter(entry -> entry.offset() >= offset)
                .toList();
        return page;
    }

    void main() {
        serve();
    }
}
