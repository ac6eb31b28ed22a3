package sim;

import java.time.Duration;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Stream;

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
    private List<StackTraceElement> framesInClient = List.of();

    PendingReply(Cluster<?> cluster, Duration timeout) {
        this.cluster = cluster;
        this.timeout = timeout;
    }

    void completeWith(Supplier<R> call) {
        try {
            reply = call.get();
        } catch (RuntimeException e) {
            error = e;
            framesInClient = List.of(e.getStackTrace());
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
            error.setStackTrace(withFramesOfCaller());
            throw error;
        }
        return reply;
    }

    /** The error arose in the client's own task, so its stack trace lacks the line of the test. */
    private StackTraceElement[] withFramesOfCaller() {
        return Stream.concat(
                        framesInClient.stream(),
                        Stream.of(new Throwable().getStackTrace()).skip(1))
                .toArray(StackTraceElement[]::new);
    }
}
