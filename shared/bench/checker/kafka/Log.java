package bench.checker.kafka;

import bench.checker.kafka.KafkaAction.Entry;
import bench.checker.kafka.KafkaAction.Poll;
import bench.checker.kafka.KafkaAction.Send;
import bench.history.History;
import bench.history.Op;
import java.util.Arrays;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * All that clients saw of one log. Offsets may have gaps; a place is a number without any: the known offsets have the places 0,
 * 1, 2, ... Right logs have one message an offset and one offset a message; these may have more.
 */
final class Log {
    private final Map<Long, Map<Object, Op<KafkaAction>>> messages = new HashMap<>(); // by offset
    private long[] offsets; // by place
    private final Map<Object, Integer> firstPlaces = new HashMap<>();
    private final Map<Object, Integer> lastPlaces = new HashMap<>();

    private Log() {}

    /** The logs that acknowledged sends and polls tell of, in the order of their keys. */
    static Map<String, Log> in(History<KafkaAction> history) {
        var logs = new HashMap<String, Log>();
        for (var op : history.ops()) {
            if (op.type() != Op.Type.OK) continue;
            switch (op.action()) {
                case Send(var sent) -> note(logs, sent.key(), List.of(new Entry(sent.offset(), sent.message())), op);
                case Poll(var polled) -> polled.entries().forEach((key, entries) -> note(logs, key, entries, op));
                case KafkaAction.Assign assign -> {}
                case KafkaAction.Crash crash -> {}
            }
        }
        logs.values().forEach(Log::number);
        return new LinkedHashMap<>(new TreeMap<>(logs));
    }

    private static void note(Map<String, Log> logs, String key, List<Entry> entries, Op<KafkaAction> op) {
        if (entries.isEmpty()) {
            return;
        }
        Log log = logs.computeIfAbsent(key, _ -> new Log());
        for (Entry entry : entries) {
            log.messages
                    .computeIfAbsent(entry.offset(), _ -> new LinkedHashMap<>(2))
                    .putIfAbsent(entry.message(), op);
        }
    }

    private void number() {
        offsets = messages.keySet().stream().mapToLong(Long::longValue).sorted().toArray();
        for (int place = 0; place < offsets.length; place++) {
            for (var message : messagesAt(place).keySet()) {
                firstPlaces.putIfAbsent(message, place);
                lastPlaces.put(message, place);
            }
        }
    }

    int places() {
        return offsets.length;
    }

    /** The messages seen at a place, each with what first saw it there. */
    Map<Object, Op<KafkaAction>> messagesAt(int place) {
        return messages.get(offsets[place]);
    }

    /** The first place that {@code message} was seen at; -1 where there is none. */
    int firstPlace(Object message) {
        return firstPlaces.getOrDefault(message, -1);
    }

    /** The last place that {@code message} was seen at. */
    int lastPlace(Object message) {
        return lastPlaces.get(message);
    }

    long offset(int place) {
        return offsets[place];
    }

    /** The place of an offset that somebody saw. */
    int place(long offset) {
        boolean hasNoGaps = offsets[offsets.length - 1] - offsets[0] == offsets.length - 1;
        return hasNoGaps ? (int) (offset - offsets[0]) : Arrays.binarySearch(offsets, offset);
    }

    /** Where a message was seen; -1 where that is nowhere, or not one place. */
    int onlyPlace(Object message) {
        int first = firstPlace(message);
        return first >= 0 && first == lastPlace(message) ? first : -1;
    }
}
