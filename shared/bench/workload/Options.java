package bench.workload;

import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import sim.fault.Fault;

/**
 * What a run is to be, in Maelstrom's words.
 *
 * @param workload the workload's name
 * @param nodeCount how many nodes
 * @param concurrency how many client threads in all
 * @param rate operations a second asked for, over all clients
 * @param timeLimit how long operations are generated
 * @param latencyMillis mean latency of a message between servers
 * @param latencyDist how it is distributed
 * @param partition whether the network is cut now and then
 * @param nemesisInterval mean time between two acts of the nemesis
 * @param faults what goes wrong besides; of our own, since Maelstrom knows no more than partitions
 * @param nemesisFaults those of {@code faults} that {@code --nemesis} names, which follow {@code nemesisInterval}
 * @param availability the least fraction of operations that must be ok; null for none
 * @param consistencyModels what transactions must satisfy
 * @param topology which neighbours a broadcast node is told of
 * @param keyCount keys in use at once; null for the workload's own number
 * @param maxTxnLength the most micro-operations of a transaction
 * @param maxWritesPerKey after so many writes a key is retired for a new one
 * @param diskQuotaKib how much each node's files may hold; null for no limit
 * @param serviceTime how long a node or a store takes for each message; zero for unlimited capacity
 * @param isOpenLoop whether requests arrive at the rate however slow the replies are. {@code concurrency} is then the
 *     most clients that may be opened.
 * @param nodeNames the names that the user gave to the nodes; empty for n0, n1 and so on
 */
public record Options(
        String workload,
        int nodeCount,
        int concurrency,
        double rate,
        Duration timeLimit,
        double latencyMillis,
        LatencyDist latencyDist,
        boolean partition,
        Duration nemesisInterval,
        Set<Fault> faults,
        Set<Fault> nemesisFaults,
        Double availability,
        List<String> consistencyModels,
        Topology topology,
        Integer keyCount,
        int maxTxnLength,
        int maxWritesPerKey,
        Integer diskQuotaKib,
        Duration serviceTime,
        boolean isOpenLoop,
        List<String> nodeNames) {
    public enum LatencyDist {
        CONSTANT,
        UNIFORM,
        EXPONENTIAL
    }

    public enum Topology {
        GRID,
        LINE,
        TOTAL,
        TREE2,
        TREE3,
        TREE4
    }

    /** Returns the nodes' ids. A run that was scaled beyond its names uses the default ones. */
    public List<String> nodeIds() {
        if (nodeNames.size() >= nodeCount) {
            return nodeNames.subList(0, nodeCount);
        }
        return IntStream.range(0, nodeCount).mapToObj(number -> "n" + number).toList();
    }

    /** Returns the same run with this name for its workload. */
    public Options withWorkload(String name) {
        return with(name, nodeNames, isOpenLoop);
    }

    /** Returns the same run with these names for its nodes. */
    public Options withNodeNames(List<String> names) {
        return with(workload, List.copyOf(names), isOpenLoop);
    }

    /** Returns the same run with requests that do not wait for earlier replies. */
    public Options asOpenLoop() {
        return with(workload, nodeNames, true);
    }

    private Options with(String name, List<String> nodeNames, boolean isOpenLoop) {
        return new Options(
                name,
                nodeCount,
                concurrency,
                rate,
                timeLimit,
                latencyMillis,
                latencyDist,
                partition,
                nemesisInterval,
                faults,
                nemesisFaults,
                availability,
                consistencyModels,
                topology,
                keyCount,
                maxTxnLength,
                maxWritesPerKey,
                diskQuotaKib,
                serviceTime,
                isOpenLoop,
                nodeNames);
    }

    /** The same run on another scale. */
    public Options scaledTo(int nodeCount, int concurrency, double rate, Duration timeLimit) {
        return with(nodeCount, concurrency, rate, timeLimit, latencyMillis, latencyDist, partition, faults);
    }

    /** The same run on another network. */
    public Options delayedBy(double latencyMillis, LatencyDist latencyDist) {
        return with(nodeCount, concurrency, rate, timeLimit, latencyMillis, latencyDist, partition, faults);
    }

    /** The same run with other faults. */
    public Options struckBy(boolean partition, Set<Fault> faults) {
        return with(nodeCount, concurrency, rate, timeLimit, latencyMillis, latencyDist, partition, faults);
    }

    private Options with(
            int nodeCount,
            int concurrency,
            double rate,
            Duration timeLimit,
            double latencyMillis,
            LatencyDist latencyDist,
            boolean partition,
            Set<Fault> faults) {
        return new Options(
                workload,
                nodeCount,
                concurrency,
                rate,
                timeLimit,
                latencyMillis,
                latencyDist,
                partition,
                nemesisInterval,
                faults,
                nemesisFaults,
                availability,
                consistencyModels,
                topology,
                keyCount,
                maxTxnLength,
                maxWritesPerKey,
                diskQuotaKib,
                serviceTime,
                isOpenLoop,
                nodeNames);
    }
}
