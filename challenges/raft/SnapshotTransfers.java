import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Supplier;
import java.util.function.ToLongFunction;
import node.MonotonicClock;
import node.Node;

/**
 * Tracks the snapshots that a leader has sent, so that it sends no copy while one may still arrive. The leader cannot
 * tell a slow snapshot from a lost one, so a transfer ends when the follower acknowledges it, or else at a deadline.
 */
final class SnapshotTransfers {
    /** A low estimate of how fast a snapshot is sent and installed: 4 MB per second. */
    private static final int BYTES_PER_MILLI = 4_000;

    private record Transfer(long lastIncludedIndex, Duration deadline) {}

    private final Map<String, Transfer> latestByFollower = new HashMap<>();
    private final MonotonicClock clock;
    private final Supplier<Duration> minTimeout;
    private final ToLongFunction<String> matchIndexOf;

    /**
     * @param minTimeout long enough for a round trip, which even the smallest snapshot needs
     * @param matchIndexOf returns the highest index that a follower has acknowledged
     */
    SnapshotTransfers(Node leader, Supplier<Duration> minTimeout, ToLongFunction<String> matchIndexOf) {
        this.clock = new MonotonicClock(leader);
        this.minTimeout = minTimeout;
        this.matchIndexOf = matchIndexOf;
    }

    /** Records that a snapshot has just been sent. A larger one gets more time. */
    void begin(String follower, long lastIncludedIndex, long bytes) {
        Duration timeout = minTimeout.get().plusMillis(bytes / BYTES_PER_MILLI);
        Duration deadline = clock.now().plus(timeout);
        latestByFollower.put(follower, new Transfer(lastIncludedIndex, deadline));
    }

    boolean isInFlight(String follower) {
        Transfer transfer = latestByFollower.get(follower);
        if (transfer == null) {
            return false;
        }
        boolean isAcknowledged = matchIndexOf.applyAsLong(follower) >= transfer.lastIncludedIndex();
        boolean isOverdue = clock.now().compareTo(transfer.deadline()) >= 0;
        return !isAcknowledged && !isOverdue;
    }
}
