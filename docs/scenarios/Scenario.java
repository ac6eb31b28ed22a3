package scenarios;

import java.time.Duration;
import java.util.List;
import node.Node;
import sim.Cluster;

/**
 * A script that a chapter shows twice, on its first attempt and on its solution. The script is not told which of the
 * two it drives, so both get the same requests and faults.
 */
public interface Scenario {
    /**
     * @param firstAttempt a node's source file, relative to the repository
     * @param solution likewise
     * @param latency of a message between servers
     * @param fields the fields that the view shows at first
     */
    record Setup(String firstAttempt, String solution, int nodeCount, Duration latency, List<String> fields) {}

    Setup setup();

    /** Drives the cluster. The reader sees what happens from the first {@link Narration#step} on. */
    void play(Cluster<Node> cluster, Narration narration);
}
