package sim.engine;

import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import node.Message;
import sim.runtime.NodeEnded;
import sim.service.Services;
import tools.jackson.databind.JsonNode;

/**
 * Stops the handler of a client's request that keeps retrying a {@code cas} on a key that nobody changes. Such a loop
 * awaits each reply, so it can stay below the {@link RunawayLimits} for a whole run.
 *
 * <p>A handler that waits out a lease sends the same messages, and only time tells the two apart. So no handler is
 * stopped while the clients run. If one is still retrying after that, the run goes into overtime.
 *
 * <p>Correct nodes spin too, so these do not count:
 *
 * <ul>
 *   <li>A handler that keeps losing races. Each write of the key starts its count again.
 *   <li>A background task, such as a standby that waits for the leader's lock.
 *   <li>Any loop after a fault, which may have left a lock taken until its lease ends.
 * </ul>
 */
public final class RetryLoops {
    private static final int MIN_ATTEMPTS = 1_000;

    /** Longer than an official run, and than a lease or a deadline of one minute. */
    private static final Duration MIN_DURATION = Duration.ofSeconds(70);

    private record Key(String store, JsonNode name) {
        static Key of(Message request) {
            return new Key(request.dest(), request.body().path("key"));
        }
    }

    private record Attempts(int count, long sinceNanos) {
        Attempts plus(Attempts later) {
            return new Attempts(count + later.count, sinceNanos);
        }
    }

    private final LongSupplier nanoTime;
    private final FaultLog faults;

    /** The id of the client's request that each thread is handling. A task stays on its thread while it awaits. */
    private final Map<Thread, Long> requests = new HashMap<>();

    /** For each key, the attempts since its last write, by the id of the client's request. */
    private final Map<Key, Map<Long, Attempts>> attemptsByKey = new HashMap<>();

    private boolean isEnabled;
    private boolean isOvertime;

    RetryLoops(LongSupplier nanoTime, FaultLog faults) {
        this.nanoTime = nanoTime;
        this.faults = faults;
    }

    /** Only for the runs of a workload. A scripted test may keep a handler waiting for as long as it likes. */
    public void enable() {
        isEnabled = true;
    }

    /** Prolongs a finished run until its retrying handlers have ended, or have had the time to be stopped. */
    public void awaitSuspects(Consumer<Duration> sleep) {
        isOvertime = true;
        for (int seconds = 0; seconds <= MIN_DURATION.toSeconds() && hasSuspect(); seconds++) {
            sleep.accept(Duration.ofSeconds(1));
        }
    }

    private boolean hasSuspect() {
        return attemptsByKey.values().stream()
                .flatMap(byRequest -> byRequest.entrySet().stream())
                .anyMatch(entry -> isSuspect(entry.getValue()) && requests.containsValue(entry.getKey()));
    }

    private boolean isSuspect(Attempts attempts) {
        return attempts.count() > MIN_ATTEMPTS && !faults.hasHeldUp();
    }

    /** Runs the handler of a client's request. */
    void run(Envelope request, Runnable handler) {
        requests.put(Thread.currentThread(), request.id());
        try {
            handler.run();
        } finally {
            requests.remove(Thread.currentThread());
        }
    }

    /** Checks a message that the calling task is about to send. */
    void check(Message message) {
        if (!isEnabled
                || !Services.IDS.contains(message.dest())
                || !message.type().equals("cas")) {
            return;
        }
        Long request = requests.get(Thread.currentThread());
        if (request == null) {
            return;
        }
        Key key = Key.of(message);
        long nowNanos = nanoTime.getAsLong();
        Attempts attempts = attemptsByKey
                .computeIfAbsent(key, _ -> new HashMap<>())
                .merge(request, new Attempts(1, nowNanos), Attempts::plus);
        if (isOvertime && nowNanos - attempts.sinceNanos() > MIN_DURATION.toNanos() && isSuspect(attempts)) {
            throw NodeEnded.flood("floods the network by retrying in a loop: one handler has sent " + key.store()
                    + " " + attempts.count() + " cas requests for key " + key.name() + ", which nobody has changed for "
                    + MIN_DURATION.toSeconds() + " s");
        }
    }

    /** Notes a store's reply to a request. */
    void served(Message request, Message reply) {
        if (reply.type().equals("cas_ok") || reply.type().equals("write_ok")) {
            attemptsByKey.remove(Key.of(request));
        }
    }
}
