package bench.explain;

import bench.history.History;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import node.Message;
import sim.event.Event;
import tools.jackson.databind.JsonNode;

/**
 * Finds where a flood begins, in the replay of a run that ended in one. The replay can then stop long before the run did.
 *
 * <p>Its signs must not decide a verdict. A correct node that spins on a lock sends the same messages as one that spins
 * for ever, and only the rest of the run tells them apart.
 */
public final class FloodOnset {
    /** A node that keeps up this rate will be stopped for flooding. */
    private final RateLimit<String> byNode = new RateLimit<>(1_000, 200_000_000);

    /** A loop that awaits each reply is slower than that, but faster than retries after a timeout. */
    private final RateLimit<Repetition> byRepetition = new RateLimit<>(100, 5_000_000_000L);

    private final Set<Integer> unsuccessfulOperations;
    private final Map<String, Integer> operationByClient = new HashMap<>();
    private final Map<Integer, Integer> operationByMessage = new HashMap<>();
    private final Map<Integer, Integer> operationByTask = new HashMap<>();

    /** The messages with the same route and contents that one client operation has caused. */
    private record Repetition(int operation, String src, String dest, JsonNode body) {
        static Repetition of(int operation, Message message) {
            JsonNode body = message.body().deepCopy().without("msg_id");
            return new Repetition(operation, message.src(), message.dest(), body);
        }
    }

    private record RateLimit<K>(int messages, long periodNanos, Map<K, Deque<Long>> recentTimes) {
        RateLimit(int messages, long periodNanos) {
            this(messages, periodNanos, new HashMap<>());
        }

        /** Counts a message, and returns whether its key has reached the limit. */
        boolean count(K key, long nowNanos) {
            Deque<Long> times = recentTimes.computeIfAbsent(key, _ -> new ArrayDeque<>());
            times.add(nowNanos);
            while (times.getFirst() < nowNanos - periodNanos) {
                times.removeFirst();
            }
            return times.size() >= messages;
        }
    }

    /** @param history of the whole run. If an operation succeeded in it, its loop has ended. */
    public FloodOnset(History<?> history) {
        unsuccessfulOperations = history.operations().stream()
                .filter(operation -> !operation.isOk())
                .map(operation -> operation.invocation().index())
                .collect(Collectors.toSet());
    }

    /** Takes the replay's next event, and returns whether it shows that the flood has begun. */
    public boolean observe(Event event) {
        if (event instanceof Event.Invoked invoked) {
            operationByClient.put(invoked.client(), invoked.op());
        } else if (event instanceof Event.Received received && operationByMessage.containsKey(received.message())) {
            operationByTask.put(received.task(), operationByMessage.get(received.message()));
        } else if (event instanceof Event.Sent sent) {
            boolean isFast = byNode.count(sent.content().src(), sent.timeNanos());
            boolean isLooping = countRepetition(sent);
            return isFast || isLooping;
        }
        return false;
    }

    private boolean countRepetition(Event.Sent sent) {
        Optional<Integer> operation = Optional.ofNullable(
                        operationByClient.get(sent.content().src()))
                .or(() -> sent.task().map(operationByTask::get))
                .filter(unsuccessfulOperations::contains);
        if (operation.isEmpty()) {
            return false;
        }
        operationByMessage.put(sent.message(), operation.get());
        return byRepetition.count(Repetition.of(operation.get(), sent.content()), sent.timeNanos());
    }
}
