package bench.checker.kafka;

import bench.checker.Evidence;
import bench.checker.Tally;
import bench.checker.kafka.KafkaAction.Assign;
import bench.checker.kafka.KafkaAction.Entry;
import bench.checker.kafka.KafkaAction.Poll;
import bench.checker.kafka.KafkaAction.Send;
import bench.history.Operation;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * When nothing is sent any more, each client polls all logs from the beginning. Jepsen asks only that somebody gets every
 * message; a log that ends earlier for one client than for another is worth a warning.
 */
final class FinalPolls {
    /** The last message of a log that somebody polled. */
    private record End(Entry entry, Operation<KafkaAction> by) {
        End max(End other) {
            return other.entry.offset() > entry.offset() ? other : this;
        }
    }

    final Tally diverged = Tally.warns("diverged");

    private final Map<Integer, Map<String, Long>> reached = new TreeMap<>(); // by process and key, the highest offset
    private final Map<Integer, Operation<KafkaAction>> lastPolls = new HashMap<>(); // by process
    private final Map<String, End> ends = new TreeMap<>(); // by key

    FinalPolls(List<Operation<KafkaAction>> operations) {
        int quiet = operations.stream()
                .filter(operation -> operation.action() instanceof Send)
                .mapToInt(FinalPolls::lastIndex)
                .max()
                .orElse(Integer.MAX_VALUE);
        for (var operation : operations) {
            if (operation.isOk() && operation.invocation().index() > quiet) {
                follow(operation);
            } else if (!operation.isFailed() && operation.action() instanceof Poll) {
                reached.remove(operation.invocation().process()); // Its polls did not finish.
            }
        }
        reached.forEach((process, offsets) -> offsets.forEach((key, offset) -> compare(process, key, offset)));
    }

    private static int lastIndex(Operation<KafkaAction> operation) {
        var last = operation.completion() == null ? operation.invocation() : operation.completion();
        return last.index();
    }

    private void follow(Operation<KafkaAction> operation) {
        int process = operation.invocation().process();
        if (operation.action() instanceof Assign assign && assign.seekToBeginning()) {
            var offsets = new TreeMap<String, Long>();
            for (var key : assign.value()) offsets.put(key, -1L);
            reached.put(process, offsets);
        }
        if (operation.action() instanceof Poll(var polled) && reached.containsKey(process)) {
            lastPolls.put(process, operation);
            polled.entries().forEach((key, entries) -> {
                if (!entries.isEmpty()) {
                    Entry entry = Entry.highest(entries);
                    reached.get(process).merge(key, entry.offset(), Math::max);
                    ends.merge(key, new End(entry, operation), End::max);
                }
            });
        }
    }

    /** Who still got something at the last poll may have been on the way to the end. */
    private void compare(int process, String key, long offset) {
        var end = ends.get(key);
        var last = lastPolls.get(process);
        if (end == null || last == null || end.entry.offset() <= offset || isGiven(last, key)) return;
        diverged.add(
                Evidence.of(end.by.completion(), last.completion()).ofKey(key).ofValue(end.entry.message()),
                () -> "the final polls differ: " + Tally.at(end.by.completion()) + " polled key " + key
                        + " up to offset " + end.entry.offset() + ", but " + Tally.at(last.completion())
                        + " received nothing " + (offset < 0 ? "for that key" : "after offset " + offset));
    }

    private static boolean isGiven(Operation<KafkaAction> poll, String key) {
        return !((Poll) poll.action())
                .value()
                .entries()
                .getOrDefault(key, List.of())
                .isEmpty();
    }
}
