package broker.check;

import bench.checker.Anomaly;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.TimeUnit;

/** What the brokers have replied during a run, as far as the history does not show it. Thread-safe. */
final class Replies {
    static final String UNEXPECTED_ERROR = "unexpected error";

    private final Set<String> topics = ConcurrentHashMap.newKeySet();
    private final BlockingQueue<String> acknowledgements = new SynchronousQueue<>();
    private Anomaly unexpectedErrors; // null while there are none

    void acknowledged(String topic) {
        topics.add(topic);
        acknowledgements.offer(topic); // dropped unless the nemesis is waiting for it
    }

    /** Returns the topics that have an acknowledged record. */
    Set<String> topics() {
        return Set.copyOf(topics);
    }

    /** Waits for the next acknowledged append, and returns its topic. */
    Optional<String> nextAcknowledgement(Duration timeout) throws InterruptedException {
        return Optional.ofNullable(acknowledgements.poll(timeout.toNanos(), TimeUnit.NANOSECONDS));
    }

    synchronized void failed(RequestException error) {
        if (error.isTransient()) {
            return;
        }
        unexpectedErrors = unexpectedErrors == null
                ? Anomaly.warns(UNEXPECTED_ERROR, 1, error.getMessage())
                : unexpectedErrors.again();
    }

    /** Returns a warning about errors that no fault explains, such as status 500. */
    synchronized Optional<Anomaly> unexpectedErrors() {
        return Optional.ofNullable(unexpectedErrors);
    }
}
