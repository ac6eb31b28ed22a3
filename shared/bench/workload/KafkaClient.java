package bench.workload;

import bench.checker.kafka.KafkaAction;
import bench.checker.kafka.KafkaAction.Entry;
import bench.checker.kafka.KafkaAction.Polled;
import bench.checker.kafka.KafkaAction.Sent;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import node.Request;
import node.RpcError;

/**
 * A consumer and producer. It keeps for each key it is assigned to the offset to poll from next, and after a poll that returned
 * messages commits how far it got. Like Maelstrom's client it asks for the committed offsets when it is assigned, and then starts
 * at 0 with keys that it did not have: so what has been committed steers nothing.
 */
final class KafkaClient extends Client<KafkaAction> {
    private record Send(String key, Object msg) implements Request<SendOk> {}

    private record SendOk(long offset) {}

    private record Poll(Map<String, Long> offsets) implements Request<PollOk> {}

    private record PollOk(Map<String, List<Entry>> msgs) {
        PollOk {
            msgs.replaceAll((key, entries) -> entries == null ? List.of() : entries); // as Maelstrom takes it
            for (List<Entry> entries : msgs.values()) {
                if (!entries.isEmpty() && entries.contains(null)) {
                    throw new IllegalArgumentException("expected a message, got null in " + msgs);
                }
            }
        }
    }

    private record CommitOffsets(Map<String, Long> offsets) implements Request<CommitOffsetsOk> {}

    private record CommitOffsetsOk() {}

    private record ListCommittedOffsets(List<String> keys) implements Request<ListCommittedOffsetsOk> {}

    private record ListCommittedOffsetsOk(Map<String, Long> offsets) {
        ListCommittedOffsetsOk {
            if (offsets.containsValue(null)) throw new IllegalArgumentException("expected an offset, got null");
        }
    }

    /** The commits of one interval arrive within this fraction of it, and so within one batch of a node. */
    private static final int COMMIT_SPREAD_DIVISOR = 100;

    private final Duration commitInterval;
    private Map<String, Long> positions = new TreeMap<>();

    /** @param commitInterval is zero for a client that commits right after each poll */
    KafkaClient(Duration commitInterval) {
        this.commitInterval = commitInterval;
    }

    @Override
    public boolean changesNothing(KafkaAction action) {
        return action instanceof KafkaAction.Assign;
    }

    @Override
    public KafkaAction invoke(String server, KafkaAction action) {
        return switch (action) {
            case KafkaAction.Send(var sent) -> {
                long offset = ask(server, new Send(sent.key(), sent.message())).offset();
                yield new KafkaAction.Send(new Sent(sent.key(), offset, sent.message()));
            }
            case KafkaAction.Poll(var starts) when starts != null && starts.entries() != null -> peek(server, starts);
            case KafkaAction.Poll poll -> poll(server);
            case KafkaAction.Assign assign -> assign(server, assign);
            case KafkaAction.Crash crash ->
                throw new RpcError(RpcError.CRASH, "the workload crashed the client on purpose");
        };
    }

    private KafkaAction poll(String server) {
        var entries = ask(server, new Poll(positions)).msgs();
        var reached = new LinkedHashMap<String, Long>();
        entries.forEach((key, polled) -> {
            long last = polled.isEmpty() ? -1 : Entry.highest(polled).offset();
            positions.merge(key, last + 1, Math::max);
            if (!polled.isEmpty()) reached.put(key, Math.max(0, last));
        });
        if (!reached.isEmpty()) {
            awaitTimeToCommit();
            ask(server, new CommitOffsets(reached));
        }
        return new KafkaAction.Poll(new Polled(entries));
    }

    /** The order is random: a node may give the first commit a batch of its own, so the highest must not always lead. */
    private void awaitTimeToCommit() {
        if (commitInterval.isPositive()) {
            long elapsedNanos = Duration.between(Instant.EPOCH, now()).toNanos() % commitInterval.toNanos();
            long spreadNanos = random().nextLong(commitInterval.toNanos() / COMMIT_SPREAD_DIVISOR);
            sleep(commitInterval.minusNanos(elapsedNanos).plusNanos(spreadNanos));
        }
    }

    /** Polls from the offsets of these messages. That neither commits anything nor moves this client's positions. */
    private KafkaAction peek(String server, Polled starts) {
        var offsets = new TreeMap<String, Long>();
        starts.entries()
                .forEach((key, entries) -> offsets.put(key, entries.getFirst().offset()));
        return new KafkaAction.Poll(new Polled(ask(server, new Poll(offsets)).msgs()));
    }

    private KafkaAction assign(String server, KafkaAction.Assign assign) {
        var keys = assign.value();
        var kept = assign.seekToBeginning() ? Map.<String, Long>of() : positions;
        var committed = assign.seekToBeginning()
                ? null
                : ask(server, new ListCommittedOffsets(keys)).offsets();
        var assigned = new TreeMap<String, Long>();
        for (var key : keys) assigned.put(key, kept.getOrDefault(key, 0L));
        positions = assigned;
        return new KafkaAction.Assign(keys, assign.seekToBeginning(), committed);
    }
}
