package claims;

import static org.junit.jupiter.api.Assertions.assertThrows;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import kv.Kv;
import node.Node;
import node.Request;
import node.RpcError;
import sim.Cluster;
import sim.SentMessage;

/** A client of stage 5, which works on one log. */
abstract class LogExperiments extends Experiments {
    /** Among the owners, n0 owns this key. */
    static final String KEY = "k1";

    /** Long enough for several syncs, or for a retry after a timeout. */
    static final Duration A_WHILE = Duration.ofSeconds(3);

    /** A short run with many faults, whose kind follows. */
    static final String UNDER = "--rate 200 --time-limit 8 --nemesis-interval 1 --seed 1 --faults ";

    record Send(String key, long msg) implements Request<SendOk> {}

    record SendOk(long offset) {}

    record Poll(Map<String, Long> offsets) implements Request<PollOk> {}

    record PollOk(Map<String, List<List<Long>>> msgs) {}

    record CommitOffsets(Map<String, Long> offsets) implements Request<CommitOffsetsOk> {}

    record CommitOffsetsOk() {}

    record ListCommittedOffsets(List<String> keys) implements Request<ListCommittedOffsetsOk> {}

    record ListCommittedOffsetsOk(Map<String, Long> offsets) {}

    static long send(Cluster<Node> cluster, String node, long msg) {
        return cluster.client(node).call(new Send(KEY, msg)).offset();
    }

    static void sendMany(Cluster<Node> cluster, String node, int count) {
        for (int msg = 0; msg < count; msg++) {
            send(cluster, node, msg);
        }
    }

    static RpcError failedSend(Cluster<Node> cluster, String node) {
        return assertThrows(RpcError.class, () -> send(cluster, node, 0));
    }

    /** Returns the messages of one poll, without their offsets. */
    static List<Long> poll(Cluster<Node> cluster, String node, long offset) {
        PollOk reply = cluster.client(node).call(new Poll(Map.of(KEY, offset)));
        return reply.msgs().getOrDefault(KEY, List.of()).stream()
                .map(List::getLast)
                .toList();
    }

    static void commit(Cluster<Node> cluster, String node, long offset) {
        cluster.client(node).call(new CommitOffsets(Map.of(KEY, offset)));
    }

    static long committed(Cluster<Node> cluster, String node) {
        var request = new ListCommittedOffsets(List.of(KEY));
        return cluster.client(node).call(request).offsets().get(KEY);
    }

    static void restartAll(Cluster<Node> cluster) {
        cluster.powerLoss();
        cluster.nodeIds().forEach(cluster::restart);
    }

    /** Sends 7, restarts all nodes, and returns the log. */
    List<Long> afterAllCrash(String design) {
        var cluster = start(2, design);
        send(cluster, "n0", 7);
        restartAll(cluster);
        cluster.runFor(A_WHILE);
        return poll(cluster, "n1", 0);
    }

    static boolean isToStore(SentMessage sent) {
        return sent.dest().equals(Kv.LIN);
    }

    static Predicate<SentMessage> ofType(String type) {
        return sent -> sent.type().equals(type);
    }

    /** Returns the matching messages that are sent during the action. */
    static List<SentMessage> sentDuring(Cluster<Node> cluster, Predicate<SentMessage> filter, Runnable action) {
        var rule = cluster.network().delay(filter, Duration.ofMillis(1));
        action.run();
        rule.cancel();
        return rule.matched();
    }

    /** Sends 7. The store gets its compare-and-set twice, and any refusal overtakes the success. */
    List<Long> logAfterADuplicatedCas(String design) {
        var cluster = start(2, design);
        var copies = cluster.network().duplicate(ofType("cas"));
        var successes = cluster.network().hold(ofType("cas_ok"));
        var reply = cluster.client("n0").send(new Send(KEY, 7));
        cluster.runUntil(() -> !successes.messages().isEmpty(), A_WHILE);
        copies.cancel();
        cluster.runFor(Duration.ofMillis(500));
        successes.release();
        reply.await();
        return poll(cluster, "n1", 0);
    }
}
