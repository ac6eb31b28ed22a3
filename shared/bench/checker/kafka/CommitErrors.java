package bench.checker.kafka;

import bench.checker.Evidence;
import bench.checker.Tally;
import bench.checker.kafka.KafkaAction.Assign;
import bench.checker.kafka.KafkaAction.Entry;
import bench.checker.kafka.KafkaAction.Poll;
import bench.checker.kafka.KafkaAction.Send;
import bench.history.History;
import bench.history.Op;
import bench.history.Operation;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Committed offsets that a client lists and that cannot be. Maelstrom does not look at them. A client's commits and what it was
 * told bind what it is told later: a committed offset only goes forward. And what was committed was polled, so it exists:
 * its send had begun by then.
 */
final class CommitErrors {
    final Tally backwards = Tally.warns("committed-offset-backwards");
    final Tally beyondEnd = Tally.warns("committed-offset-beyond-end");
    private final Map<String, Log> logs;
    private final Map<String, Long> ends = new HashMap<>(); // by key: the highest offset that there may be so far
    private final Map<Integer, Map<String, Known>> known = new HashMap<>(); // by process and key

    /** @param op what told the process that this offset, or a later one, is committed */
    private record Known(long offset, Op<KafkaAction> op) {
        Known max(Known other) {
            return other.offset > offset ? other : this;
        }
    }

    CommitErrors(History<KafkaAction> history, List<Operation<KafkaAction>> operations, Map<String, Log> logs) {
        this.logs = logs;
        int begun = 0;
        for (var op : history.ops()) {
            while (begun < operations.size()
                    && operations.get(begun).invocation().index() < op.index()) begin(operations.get(begun++));
            if (op.type() == Op.Type.OK) follow(op);
        }
    }

    /** From now on a message may be wherever it is ever seen, and one of unknown outcome anywhere. */
    private void begin(Operation<KafkaAction> operation) {
        if (operation.action() instanceof Send(var sent))
            ends.merge(
                    sent.key(),
                    operation.isIndefinite() ? Long.MAX_VALUE : lastOffset(sent.key(), sent.message()),
                    Math::max);
        if (!operation.isOk() || !(operation.action() instanceof Poll(var polled))) return;
        polled.entries().forEach((key, entries) -> { // where nobody sent them, that is told elsewhere
            if (!entries.isEmpty()) ends.merge(key, Entry.highest(entries).offset(), Math::max);
        });
    }

    private long lastOffset(String key, Object message) {
        var log = logs.get(key);
        return log == null || log.firstPlace(message) < 0 ? -1 : log.offset(log.lastPlace(message));
    }

    private void follow(Op<KafkaAction> op) {
        var known = this.known.computeIfAbsent(op.process(), process -> new HashMap<>());
        if (op.action() instanceof Poll(var polled))
            polled.entries().forEach((key, entries) -> {
                if (!entries.isEmpty())
                    known.merge(key, new Known(Entry.highest(entries).offset(), op), Known::max);
            });
        if (op.action() instanceof Assign assign && assign.committed() != null)
            for (var key : assign.value())
                listed(op, known, key, assign.committed().getOrDefault(key, -1L));
    }

    private void listed(Op<KafkaAction> op, Map<String, Known> known, String key, long offset) {
        var before = known.get(key);
        if (before != null && offset < before.offset)
            backwards.add(
                    Evidence.of(before.op, op).ofKey(key).ofValue(offset),
                    () -> Tally.at(op) + " listed "
                            + (offset < 0 ? "no committed offset" : "committed offset " + offset) + " for key " + key
                            + ", but offset " + before.offset + " was already committed");
        long end = ends.getOrDefault(key, -1L);
        if (offset > end)
            beyondEnd.add(
                    Evidence.of(op).ofKey(key).ofValue(offset),
                    () -> Tally.at(op) + " listed committed offset " + offset + " for key " + key + ", but "
                            + (end < 0 ? "nothing was sent to that key" : "the log ends at offset " + end));
        known.merge(key, new Known(offset, op), Known::max);
    }
}
