package sim;

import java.time.Duration;
import java.util.function.Supplier;

/**
 * The reply to a request that a {@link ClusterClient} has sent.
 *
 * @param <R> the type of the reply
 */
public final class PendingReply<R> {
    private final Cluster<?> cluster;
    private final Duration timeout;
    private R reply;
    private RuntimeException error;

    PendingReply(Cluster<?> cluster, Duration timeout) {
        this.cluster = cluster;
        this.timeout = timeout;
    }

    void completeWith(Supplier<R> call) {
        try {
            reply = call.get();
        } catch (RuntimeException e) {
            error = e;
        }
    }

    /** Whether a reply or an error has arrived, or the request has timed out. */
    public boolean isDone() {
        return reply != null || error != null;
    }

    /**
     * Runs the cluster until the request is done, and returns the reply.
     *
     * @throws node.RpcError if the server has replied with an error, or the request has timed out
     */
    public R await() {
        cluster.runUntil(this::isDone, timeout);
        if (error != null) {
            throw error;
        }
        return reply;
    }
}
