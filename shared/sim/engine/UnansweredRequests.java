package sim.engine;

import java.time.Duration;
import java.util.HashSet;
import java.util.Set;
import java.util.function.LongSupplier;
import node.Message;

/** The requests of clients that simulated nodes have received and not finished, even if the clients have given up. */
public final class UnansweredRequests {
    /** The kernel drops a reply that is too late for its client, so a slow handler can finish without sending one. */
    private static final Duration SLOW_HANDLER = Duration.ofSeconds(4);

    /** Identifies a request. */
    public record Id(String client, long msgId) {}

    private final LongSupplier nanoTime;
    private final Set<Id> unanswered = new HashSet<>();
    private long lastProgressNanos;

    UnansweredRequests(LongSupplier nanoTime) {
        this.nanoTime = nanoTime;
    }

    /** Runs the handler of a client's request. */
    void run(Message request, Runnable handler) {
        if (request.msgId() == null) {
            handler.run();
            return;
        }
        var id = new Id(request.src(), request.msgId());
        long startNanos = nanoTime.getAsLong();
        unanswered.add(id);
        try {
            handler.run();
        } finally {
            if (nanoTime.getAsLong() - startNanos >= SLOW_HANDLER.toNanos()) {
                finish(id);
            }
        }
    }

    /** Notes a message that a node sends. */
    void sent(Message message) {
        if (Envelope.isClient(message.dest()) && message.inReplyTo() != null) {
            finish(new Id(message.dest(), message.inReplyTo()));
        }
    }

    private void finish(Id request) {
        boolean wasUnanswered = unanswered.remove(request);
        if (wasUnanswered) {
            lastProgressNanos = nanoTime.getAsLong();
        }
    }

    public boolean contains(Id request) {
        return unanswered.contains(request);
    }

    /** Returns when any node last finished a request. */
    public long lastProgressNanos() {
        return lastProgressNanos;
    }
}
