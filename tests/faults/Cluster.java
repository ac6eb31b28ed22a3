package faults;

import bench.source.NodeSource;
import bench.source.SourceProblem;
import bench.world.faults.Act;
import bench.world.faults.Effect;
import bench.world.faults.Fault;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Supplier;
import kernel.Lab;
import node.Node;
import node.Request;

/** Some nodes of an answer, and a client that tells them values and reads them, whatever the stage calls it. */
final class Cluster {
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

    private static final Duration PATIENCE = Duration.ofSeconds(5);

    final Lab lab;
    final List<String> ids;
    final Lab.Member client;
    final Map<String, Node> latestLives = new TreeMap<>();
    private final char challenge;
    private final Supplier<Node> nodes;

    /**
     * @param answer a stage, or one of its variants
     * @param options Maelstrom's, such as {@code --latency 100}
     */
    Cluster(String answer, String options, int seed) throws SourceProblem {
        var file = fileOf(answer);
        challenge = file.getFileName().toString().charAt(0);
        nodes = NodeSource.read(file).load();
        lab = new Lab(options, seed);
        ids = lab.world.nodeIds();
        client = lab.settle("c1");
    }

    /** The source file of a stage's solution, such as {@code 3d}, or of a variant, such as {@code 3d-hardened}. */
    static Path fileOf(String solution) {
        return Path.of("challenges", solution.contains("-") ? "variants" : "", solution + ".java");
    }

    /** A fault that makes every message later, by so much. */
    static Act spike(int millis) {
        return new Act(
                Fault.SPIKE, 0, new Effect.Spike(Duration.ofMillis(millis).toNanos()));
    }

    /** How many have been sent so far. */
    long serverMessages() {
        return lab.world.network().traffic().servers();
    }

    /** As in a run, all are there before the first is told its name. */
    void beginAll() {
        ids.forEach(this::settle);
        ids.forEach(this::initialise);
    }

    void begin(String id) {
        settle(id);
        initialise(id);
    }

    private void settle(String id) {
        latestLives.put(id, nodes.get());
        lab.world.settle(id, latestLives.get(id));
    }

    private void initialise(String id) {
        client.rpc(id, new Node.Init(id, ids), Duration.ofMinutes(1));
    }

    /** Ends the node and lets it begin again, with nothing in its memory. */
    void beginAnew(String id) {
        lab.world.remove(id);
        begin(id);
    }

    /** @param value one that nobody was told before */
    void tell(String id, int value) {
        switch (challenge) {
            case '3' -> client.rpc(id, new Broadcast(value), PATIENCE);
            case '4' -> client.rpc(id, new Add(value));
            case '5' -> commit(id, send(id, value));
            default -> write(id, value, value);
        }
    }

    /**
     * What the node has of that which was told, in stages 3 and 6.
     *
     * @param last the highest value that was told
     */
    Set<Integer> told(String id, int last) {
        if (challenge == '3')
            return new TreeSet<>(client.rpc(id, new Read(), PATIENCE).messages());
        var values = new TreeSet<Integer>();
        for (int value = 1; value <= last; value++) if (read(id, value) != null) values.add(value);
        return values;
    }

    /** Of stage 6, as {@link #read}. */
    void write(String id, int key, int value) {
        client.rpc(id, new Txn(List.of(List.of("w", key, value))));
    }

    Object read(String id, int key) {
        var read = client.rpc(id, new Txn(List.of(Arrays.asList("r", key, null))));
        return read.txn().getFirst().getLast();
    }

    /** Of stage 5, as all below: there is one log, "k". */
    long send(String id, int message) {
        return client.rpc(id, new Send("k", message), PATIENCE).offset();
    }

    List<List<Long>> poll(String id, long offset) {
        var answer = client.rpc(id, new Poll(Map.of("k", offset)), PATIENCE);
        return answer.msgs().getOrDefault("k", List.of());
    }

    void commit(String id, long offset) {
        client.rpc(id, new CommitOffsets(Map.of("k", offset)));
    }

    /** For other logs than that one too. */
    void commit(String id, Map<String, Long> offsets, Duration patience) {
        client.rpc(id, new CommitOffsets(offsets), patience);
    }

    long committed(String id) {
        return client.rpc(id, new ListCommittedOffsets(List.of("k"))).offsets().get("k");
    }
}
