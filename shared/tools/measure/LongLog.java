package tools.measure;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.IntStream;
import tools.jackson.databind.JsonNode;
import tools.measure.Cluster.Question;
import tools.measure.kit.Stopwatch;

/**
 * What one log costs as it grows, on nodes of its own. They take the messages in turn, and then each must show all of them, in
 * the order of their offsets. Costs are processor time, which other work on the machine changes little.
 *
 * @param messages in the log
 * @param sendMicros of all nodes together, until each shows the message; the mean since the log had the size before
 * @param lagMillis from the answer to the last send until every node shows that message
 * @param pollMicros of one node, for the {@value #POLLED} latest messages
 * @param unreadMegabytes resident memory of the node that has the most, before it is asked for the log
 * @param readMegabytes the same when it has shown all of it, and the latest messages many times
 */
public record LongLog(
        int nodes,
        int messages,
        double sendMicros,
        double lagMillis,
        double pollMicros,
        double unreadMegabytes,
        double readMegabytes) {
    public static final int POLLED = 100;

    private static final int POLLS = 10_000;
    private static final int AT_ONCE = 100; // questions to a node that has just started, and is slow yet
    private static final int MOST_AT_ONCE = 500; // it leaves those unanswered that had to wait for long
    private static final Duration LONGEST_LAG = Duration.ofMinutes(1);
    private static final Duration LOOK_EVERY = Duration.ofMillis(10);

    /** @param sizes at which the log is measured, rising */
    public static List<LongLog> measure(List<String> command, int nodeCount, List<Integer> sizes) throws IOException {
        var measured = new ArrayList<LongLog>();
        try (var cluster = new Cluster(command, nodeCount)) {
            var log = new TreeMap<Long, Integer>(); // what was sent, by offset
            for (int size : sizes) {
                int before = log.size();
                double beganMicros = cluster.cpuMicros();
                while (log.size() < size) {
                    int atOnce = Math.clamp(log.size() / 20, AT_ONCE * nodeCount, MOST_AT_ONCE * nodeCount);
                    send(cluster, log, Math.min(size - log.size(), atOnce));
                }
                double lagMillis = lagMillis(cluster, log.lastKey());
                double sendMicros = (cluster.cpuMicros() - beganMicros) / (size - before);
                double unreadMegabytes = cluster.residentMegabytes();
                for (var node : cluster.nodes()) requireAll(cluster, node, log);
                double pollMicros = pollMicros(cluster, log);
                double readMegabytes = cluster.residentMegabytes();
                measured.add(new LongLog(
                        nodeCount, size, sendMicros, lagMillis, pollMicros, unreadMegabytes, readMegabytes));
            }
        }
        return measured;
    }

    /** Sends the next {@code count} messages, each of which is its number. */
    private static void send(Cluster cluster, NavigableMap<Long, Integer> log, int count) throws IOException {
        int first = log.size();
        var nodes = cluster.nodes();
        var answers = cluster.ask(IntStream.range(first, first + count)
                .mapToObj(
                        i -> new Question(nodes.get(i % nodes.size()), "\"type\":\"send\",\"key\":\"k\",\"msg\":" + i))
                .toList());
        for (int i = 0; i < count; i++) log.put(answers.get(i).path("offset").asLong(), first + i);
        if (log.size() < first + count) throw new IOException("two messages were given the same offset");
    }

    private static double lagMillis(Cluster cluster, long offset) throws IOException {
        var stopwatch = new Stopwatch();
        for (var node : cluster.nodes()) {
            while (page(cluster, node, offset).isEmpty()) {
                if (stopwatch.seconds() > LONGEST_LAG.toSeconds())
                    throw new IOException(
                            node + " did not return the last message within " + LONGEST_LAG.toSeconds() + " s");
                LockSupport.parkNanos(LOOK_EVERY.toNanos());
            }
        }
        return 1000 * stopwatch.seconds();
    }

    private static Question poll(String node, long offset) {
        return new Question(node, "\"type\":\"poll\",\"offsets\":{\"k\":" + offset + "}");
    }

    private static JsonNode page(Cluster cluster, String node, long offset) throws IOException {
        return cluster.ask(List.of(poll(node, offset))).getFirst().at("/msgs/k");
    }

    /** Reads the log from the beginning, page by page. */
    private static void requireAll(Cluster cluster, String node, NavigableMap<Long, Integer> log) throws IOException {
        var awaited = log.entrySet().iterator();
        long next = 0;
        for (JsonNode page; !(page = page(cluster, node, next)).isEmpty(); next++) {
            for (var entry : page) {
                next = entry.get(0).asLong();
                var sent = awaited.hasNext() ? awaited.next() : null;
                if (sent == null
                        || sent.getKey() != next
                        || sent.getValue() != entry.get(1).asInt())
                    throw new IOException(node + " returned " + entry + " where " + sent + " was sent");
            }
        }
        if (awaited.hasNext()) throw new IOException(node + " did not return " + awaited.next() + ", which was sent");
    }

    private static double pollMicros(Cluster cluster, NavigableMap<Long, Integer> log) throws IOException {
        long offset = log.descendingKeySet().stream().limit(POLLED).toList().getLast();
        var polls = cluster.nodes().stream()
                .flatMap(node -> Collections.nCopies(AT_ONCE, poll(node, offset)).stream())
                .toList();
        double beganMicros = cluster.cpuMicros();
        int answered = 0;
        for (; answered < POLLS; answered += polls.size()) {
            for (var answer : cluster.ask(polls)) {
                int polled = answer.at("/msgs/k").size();
                if (polled != POLLED)
                    throw new IOException(
                            "a poll for the last " + POLLED + " of " + log.size() + " messages returned " + polled);
            }
        }
        return (cluster.cpuMicros() - beganMicros) / answered;
    }
}
