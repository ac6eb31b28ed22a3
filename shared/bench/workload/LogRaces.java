package bench.workload;

import bench.checker.kafka.KafkaAction;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.random.RandomGenerator;

/**
 * Half of the clients poll one log while the others send to it, and then they all move on. So the last commits of a log
 * race, and no later one repairs the result. Sometimes they return to an old log, which a node may have evicted.
 */
final class LogRaces implements Generator<KafkaAction> {
    private static final double RETURN_PROBABILITY = 0.15;

    private final Options options;
    private final RandomGenerator random;
    private final Set<Integer> consumers = new HashSet<>();
    private int keyCount;
    private long key;
    private int remainingSends;
    private long lastMessage;

    LogRaces(Options options, RandomGenerator random) {
        this.options = options;
        this.random = random;
        moveOn();
    }

    @Override
    public KafkaAction next(int process, long nowNanos) {
        if (consumers.contains(process)) {
            return new KafkaAction.Poll(KafkaAction.Polled.NOTHING_YET);
        }
        if (remainingSends == 0) {
            moveOn();
        }
        if (consumers.size() < options.concurrency() / 2) {
            consumers.add(process);
            return new KafkaAction.Assign(List.of(Long.toString(key)), false, null);
        }
        remainingSends--;
        lastMessage++;
        long message = options.numbering().value(key, lastMessage);
        return new KafkaAction.Send(new KafkaAction.Sent(Long.toString(key), null, message));
    }

    private void moveOn() {
        if (keyCount > 0 && random.nextDouble() < RETURN_PROBABILITY) {
            key = options.numbering().key(random.nextInt(keyCount));
        } else {
            key = options.numbering().key(keyCount);
            keyCount++;
        }
        remainingSends = 1 + random.nextInt(options.maxWritesPerKey());
        consumers.clear();
    }
}
