package faults;

import java.time.Duration;
import node.Node;
import org.junit.jupiter.api.AutoClose;
import sim.Cluster;
import sim.Simulator;
import testing.Runs;

/** The base of tests that play a script on a solution of stages 3 to 6. */
abstract class ScriptedCluster {
    @AutoClose
    Simulator simulator = new Simulator(1);

    Cluster<Node> cluster;
    StageClient client;

    /** Starts a cluster and its client, and runs {@code script} inside the simulation, where it may await. */
    void play(String solution, int nodes, Runnable script) {
        cluster = simulator.cluster(nodes, Runs.solution(solution));
        client = StageClient.connect(cluster, solution);
        cluster.execute(script);
    }

    void play(String solution, int nodes, Duration latency, Runnable script) {
        simulator.latency(latency);
        play(solution, nodes, script);
    }

    long serverMessages() {
        return cluster.engine().network().traffic().servers();
    }
}
