package faults;

import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import node.Node;
import node.Request;
import sim.Cluster;

/** A client that sends the requests of stages 3 to 6. Its methods await, so call them inside {@link Cluster#execute}. */
final class StageClient extends Node {
    private record Broadcast(int message) implements Request<BroadcastOk> {}

    private record BroadcastOk() {}

    private record Read() implements Request<ReadOk> {}

    private record ReadOk(Set<Integer> messages) {}

    private record Add(int delta) implements Request<AddOk> {}

    private record AddOk() {}

    private record Send(String key, int msg) implements Request<SendOk> {}

    private record SendOk(long offset) {}

    private record Poll(Map<String, Long> offsets) implements Request<PollOk> {}

    private record PollOk(Map<String, List<List<Long>>> msgs) {}

    private record CommitOffsets(Map<String, Long> offsets) implements Request<CommitOffsetsOk> {}

    private record CommitOffsetsOk() {}

    private record ListCommittedOffsets(List<String> keys) implements Request<ListCommittedOffsetsOk> {}

    private record ListCommittedOffsetsOk(Map<String, Long> offsets) {}

    private record Txn(List<List<Object>> txn) implements Request<TxnOk> {}

    private record TxnOk(List<List<Object>> txn) {}

    private static final Duration TIMEOUT = Duration.ofSeconds(5);

    /** The key of the log that the methods for stage 5 use. */
    private static final String LOG = "k";

    private final char challenge;

    private StageClient(char challenge) {
        this.challenge = challenge;
    }

    /** Adds a client to a cluster that runs {@code solution}, such as {@code 3d-hardened}. */
    static StageClient connect(Cluster<?> cluster, String solution) {
        return cluster.addClient(new StageClient(solution.charAt(0)));
    }

    /** Gives a node a new value, with the request that its stage has for that. */
    void store(String node, int value) {
        switch (challenge) {
            case '3' -> rpc(node, new Broadcast(value), TIMEOUT);
            case '4' -> rpc(node, new Add(value));
            case '5' -> commit(node, append(node, value));
            default -> write(node, value, value);
        }
    }

    /** Returns the stored values that a node of stage 3 or 6 has. In stage 6 it looks for 1 to {@code highest}. */
    Set<Integer> stored(String node, int highest) {
        if (challenge == '3') {
            return new TreeSet<>(rpc(node, new Read(), TIMEOUT).messages());
        }
        var values = new TreeSet<Integer>();
        for (int value = 1; value <= highest; value++) {
            if (read(node, value) != null) {
                values.add(value);
            }
        }
        return values;
    }

    // ---- stage 5 ----

    /** Sends a message to the log, and returns its offset. */
    long append(String node, int message) {
        return append(node, LOG, message);
    }

    long append(String node, String log, int message) {
        return rpc(node, new Send(log, message), TIMEOUT).offset();
    }

    /** Returns pairs of an offset and a message. */
    List<List<Long>> poll(String node, long offset) {
        return rpc(node, new Poll(Map.of(LOG, offset)), TIMEOUT).msgs().getOrDefault(LOG, List.of());
    }

    /** Returns the first page of each of these logs that has a message. */
    Map<String, List<List<Long>>> pollFromStart(String node, List<String> logs) {
        var offsets = new TreeMap<String, Long>();
        logs.forEach(log -> offsets.put(log, 0L));
        return rpc(node, new Poll(offsets), TIMEOUT).msgs();
    }

    void commit(String node, long offset) {
        rpc(node, new CommitOffsets(Map.of(LOG, offset)));
    }

    /** Commits offsets of any logs. */
    void commit(String node, Map<String, Long> offsets, Duration timeout) {
        rpc(node, new CommitOffsets(offsets), timeout);
    }

    long committed(String node) {
        return rpc(node, new ListCommittedOffsets(List.of(LOG))).offsets().get(LOG);
    }

    // ---- stage 6 ----

    void write(String node, int key, int value) {
        rpc(node, new Txn(List.of(List.of("w", key, value))));
    }

    /** Returns null if the key has no value. */
    Object read(String node, int key) {
        TxnOk reply = rpc(node, new Txn(List.of(Arrays.asList("r", key, null))));
        return reply.txn().getFirst().getLast();
    }
}
