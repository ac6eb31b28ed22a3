package node;

import java.time.Duration;

/**
 * A clock for measuring how much time has passed. Unlike {@link Node#now()} it never jumps or goes back. Its origin is
 * arbitrary, so do not compare the readings of two nodes, or of one node before and after a restart.
 */
public final class MonotonicClock {
    private final Node node;

    public MonotonicClock(Node node) {
        this.node = node;
    }

    /** Returns the time since the clock's origin. */
    public Duration now() {
        return Duration.ofNanos(
                node.context().requireStarted("MonotonicClock.now()").loop().nanoTime());
    }

    /** Returns the time that has passed since an earlier result of {@link #now}. */
    public Duration since(Duration earlier) {
        return now().minus(earlier);
    }
}
