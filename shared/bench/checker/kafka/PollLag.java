package bench.checker.kafka;

import bench.checker.LagMeter;
import bench.checker.kafka.KafkaAction.Assign;
import bench.checker.kafka.KafkaAction.Crash;
import bench.checker.kafka.KafkaAction.Entry;
import bench.checker.kafka.KafkaAction.Poll;
import bench.checker.kafka.KafkaAction.Send;
import bench.history.Op;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.OptionalLong;
import java.util.TreeMap;

/**
 * How stale polls are. Unlike Maelstrom's {@link Lag}, this leaves out a consumer's own backlog: a node may limit the
 * size of its replies, so a full page misses nothing.
 *
 * <p>A client does not know that limit, and it need not be a number of messages. So a page counts as full if it has more
 * than half as many messages as the largest so far, for one key or for all keys together.
 */
public final class PollLag implements LagMeter<KafkaAction> {
    /** By key, when the highest acknowledged offset rose, and to what. */
    private final Map<String, NavigableMap<Long, Long>> acknowledged = new HashMap<>();

    /** By process and assigned key, the highest offset that it has polled. */
    private final Map<Integer, Map<String, Long>> positions = new HashMap<>();

    private int largestPage;
    private int largestReply;

    @Override
    public OptionalLong oldestMissedNanos(Op<KafkaAction> completion) {
        Map<String, Long> polled = positions.computeIfAbsent(completion.process(), _ -> new HashMap<>());
        switch (completion.action()) {
            case Poll(var reply) -> {
                return OptionalLong.of(oldestMissedNanos(polled, reply.entries()));
            }
            case Send(var sent) -> {
                NavigableMap<Long, Long> offsets = acknowledged.computeIfAbsent(sent.key(), _ -> new TreeMap<>());
                if (offsets.ceilingKey(sent.offset()) == null) {
                    offsets.put(sent.offset(), completion.timeNanos());
                }
            }
            case Assign assign -> {
                polled.keySet().retainAll(assign.value());
                assign.value().forEach(key -> polled.putIfAbsent(key, -1L));
            }
            case Crash _ -> polled.clear();
        }
        return OptionalLong.empty();
    }

    private long oldestMissedNanos(Map<String, Long> polled, Map<String, List<Entry>> pages) {
        int replySize = 0;
        for (Map.Entry<String, List<Entry>> page : pages.entrySet()) {
            if (!page.getValue().isEmpty()) {
                polled.merge(page.getKey(), Entry.highest(page.getValue()).offset(), Math::max);
                largestPage = Math.max(largestPage, page.getValue().size());
                replySize += page.getValue().size();
            }
        }
        largestReply = Math.max(largestReply, replySize);
        if (isFull(replySize, largestReply)) {
            return Long.MAX_VALUE;
        }
        return polled.keySet().stream()
                .filter(key -> !isFull(pages.getOrDefault(key, List.of()).size(), largestPage))
                .mapToLong(key -> firstAcknowledgedAfter(key, polled.get(key)))
                .min()
                .orElse(Long.MAX_VALUE);
    }

    private static boolean isFull(int size, int largest) {
        return 2 * size > largest;
    }

    private long firstAcknowledgedAfter(String key, long offset) {
        Map.Entry<Long, Long> next =
                acknowledged.containsKey(key) ? acknowledged.get(key).higherEntry(offset) : null;
        return next == null ? Long.MAX_VALUE : next.getValue();
    }
}
