package node;

import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;

/**
 * How long answers take, learned from those that came: a timeout that is shorter than the way and back would let nothing ever
 * succeed.
 */
final class RoundTrips {
    private static final long SHORTEST_NANOS = 500_000_000;

    /** Who is asked, and for what: a peer may do one thing at once, and take its time for another. */
    private record Question(String dest, Class<?> type) {
        // The JVM would generate these two methods during a node's first request, which doubles its processor time.
        @Override
        public boolean equals(Object other) {
            return other instanceof Question that && Objects.equals(dest, that.dest) && type == that.type;
        }

        @Override
        public int hashCode() {
            return 31 * Objects.hashCode(dest) + Objects.hashCode(type);
        }
    }

    /** What an answer usually takes, and when that was learned. */
    private record RoundTrip(long nanos, long learnedNanos) {}

    /** The timeout until an answer has come. */
    static final Duration FIRST_TIMEOUT = Duration.ofSeconds(2);

    private static final RoundTrip FIRST_GUESS = new RoundTrip(FIRST_TIMEOUT.toNanos() / 2, Long.MIN_VALUE / 2);

    private final Map<Question, RoundTrip> usual = new ConcurrentHashMap<>(); // any thread may ask for a timeout

    /** As {@link Node#timeout} says. */
    Duration timeout(String dest, Class<?> type) {
        return Duration.ofNanos(2 * usual.getOrDefault(new Question(dest, type), FIRST_GUESS).nanos);
    }

    /**
     * An answer may have been late for once, and others with it. So what is usual grows slowly: it is doubled at most, and not
     * again before as much time has passed. It shrinks at once.
     */
    void learn(String dest, Class<?> type, long sentNanos, long cameNanos) {
        var question = new Question(dest, type);
        var known = usual.getOrDefault(question, FIRST_GUESS);
        long tookNanos = cameNanos - sentNanos;
        if (tookNanos > known.nanos && cameNanos - known.learnedNanos < known.nanos) return;
        usual.put(question, new RoundTrip(Math.clamp(tookNanos, SHORTEST_NANOS, 2 * known.nanos), cameNanos));
    }
}
