package raft;

import static java.time.Duration.ofSeconds;

import java.util.List;
import java.util.Optional;
import node.Node;
import node.Request;
import sim.Cluster;
import sim.Simulator;
import testing.Runs;

/** Three nodes of a solution of stage 8, as their clients see them. */
record RaftCluster(Cluster<Node> cluster) {
    record Status() implements Request<StatusOk> {}

    record StatusOk(long term, Optional<String> leader) {}

    record Read(int key) implements Request<ReadOk> {}

    record ReadOk(int value) {}

    record Write(int key, int value) implements Request<WriteOk> {}

    record WriteOk() {}

    static RaftCluster start(Simulator simulator, String stage) {
        var raft = new RaftCluster(simulator.cluster(3, Runs.solution(stage)));
        raft.settle();
        return raft;
    }

    /** Leaves time for an election, and for the followers to catch up. */
    void settle() {
        cluster.runFor(ofSeconds(2));
    }

    String leader() {
        return cluster.client("n0").call(new Status()).leader().orElseThrow();
    }

    List<String> followers() {
        String leader = leader();
        return cluster.nodeIds().stream().filter(id -> !id.equals(leader)).toList();
    }

    int read(String node, int key) {
        return cluster.client(node).call(new Read(key)).value();
    }

    void write(String node, int key, int value) {
        cluster.client(node).call(new Write(key, value));
    }
}
