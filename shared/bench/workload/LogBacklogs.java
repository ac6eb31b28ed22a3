package bench.workload;

import bench.checker.kafka.KafkaAction;
import bench.history.Op;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.random.RandomGenerator;
import sim.fault.Chance;

/**
 * Grows long logs in rounds. In each, the log about doubles while the consumers fall behind. Then the sends stop and the
 * consumers catch up, one per node from the beginning. Once a node has shown its page size, the rounds end at multiples
 * of it, so that a full page ends exactly where the log does. Nobody polls a log's last round, so whatever a node
 * has cached about that end is still there for the audit.
 */
final class LogBacklogs implements Generator<KafkaAction> {
    /** Shorter logs are left to {@link LogRaces}. */
    static final int MIN_LENGTH = 100;

    /** Doubling these gives the sizes that programmers choose for pages, segments and caches. */
    private static final List<Integer> FIRST_LENGTHS = List.of(16, 20, 25);

    private static final List<Double> POLL_SHARES = List.of(0.0, 0.05, 0.3);

    /** A round ends after this many operations in a row in which no consumer has received a message. */
    private static final int PATIENCE = 24;

    /** With tiny pages, catching up would take the whole run. */
    private static final int MAX_CATCH_UP_OPERATIONS = 100;

    private final Options options;
    private final RandomGenerator random;
    private final Map<Integer, Integer> keyByProcess = new HashMap<>();
    private final Set<Integer> restartedThreads = new HashSet<>();
    private int key;
    private long length;
    private long targetLength;
    private int longestPage = 1;
    private double pollShare;
    private int catchUpOperations;
    private int lastProgress;

    LogBacklogs(Options options, RandomGenerator random) {
        this.options = options;
        this.random = random;
        this.targetLength = Chance.oneOf(FIRST_LENGTHS, random);
    }

    @Override
    public KafkaAction next(int process, long nowNanos) {
        if (length >= options.maxWritesPerKey()) {
            key++;
            length = 0;
            beginRound();
        } else if (catchUpOperations >= Math.min(lastProgress + PATIENCE, MAX_CATCH_UP_OPERATIONS)) {
            beginRound();
        }
        if (length >= targetLength) {
            return catchUp(process);
        }
        if (random.nextDouble() < pollShare) {
            return consume(process);
        }
        length++;
        long message = options.numbering().value(key, length);
        return new KafkaAction.Send(new KafkaAction.Sent(keyName(), null, message));
    }

    private String keyName() {
        return Long.toString(options.numbering().key(key));
    }

    private void beginRound() {
        long pages = Math.max(1, Math.min(2 * length, options.maxWritesPerKey() - 1) / longestPage);
        boolean isLast = pages * longestPage <= length;
        targetLength = isLast ? options.maxWritesPerKey() : pages * longestPage;
        pollShare = isLast ? 0 : Chance.oneOf(POLL_SHARES, random);
        catchUpOperations = 0;
        lastProgress = 0;
        restartedThreads.clear();
    }

    private KafkaAction catchUp(int process) {
        catchUpOperations++;
        int thread = process % options.concurrency();
        if (thread < options.nodeCount() && !restartedThreads.contains(thread)) {
            restartedThreads.add(thread);
            return new KafkaAction.Crash(null);
        }
        return consume(process);
    }

    private KafkaAction consume(int process) {
        if (keyByProcess.getOrDefault(process, -1) == key) {
            return new KafkaAction.Poll(KafkaAction.Polled.NOTHING_YET);
        }
        keyByProcess.put(process, key);
        return new KafkaAction.Assign(List.of(keyName()), false, null);
    }

    @Override
    public void observe(Op<KafkaAction> op) {
        if (op.type() == Op.Type.OK && op.action() instanceof KafkaAction.Poll(var polled)) {
            for (List<KafkaAction.Entry> page : polled.entries().values()) {
                if (!page.isEmpty()) {
                    longestPage = Math.max(longestPage, page.size());
                    lastProgress = catchUpOperations;
                }
            }
        }
    }
}
