package sim.engine;

import java.time.Duration;
import node.Loop;

/**
 * Gives a node or a store its capacity. It handles one message at a time, in the order of arrival, and each takes the
 * service time. A handler runs at the end of that time. Sending, timers and the size of a message cost nothing.
 */
final class ServiceQueue {
    private final Loop loop;
    private final long serviceNanos;
    private long idleFromNanos;
    private long handled;

    ServiceQueue(Loop loop, Duration serviceTime) {
        this.loop = loop;
        this.serviceNanos = serviceTime.toNanos();
    }

    /** Returns an endpoint that queues the messages for {@code server}. A new incarnation starts with an empty queue. */
    Endpoint inFrontOf(Endpoint server) {
        idleFromNanos = 0;
        if (serviceNanos == 0) { // Even a timer of no length would draw a random number, and so change the history.
            return envelope -> handle(envelope, server);
        }
        return envelope -> {
            long nowNanos = loop.nanoTime();
            idleFromNanos = Math.max(idleFromNanos, nowNanos) + serviceNanos;
            loop.after(idleFromNanos - nowNanos, () -> handle(envelope, server));
        };
    }

    private void handle(Envelope envelope, Endpoint server) {
        handled++;
        server.receive(envelope);
    }

    long handled() {
        return handled;
    }
}
