package bench.run;

import bench.backend.ProcessNode;
import bench.checker.Anomaly;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Decides whether a busy machine is the likely cause of a missing reply to {@code init}.
 *
 * <p>A node that forgets to flush, or waits for something, uses no CPU time. A node that is starved is still computing
 * when the time runs out, while more programs want to run than there are cores. Where the system records how long
 * it waited for a core, that also shows a sudden load, and one so heavy that the node hardly ran.
 */
final class SlowStart {
    private static final Duration MIN_CPU_TIME = Duration.ofMillis(100);
    private static final Duration MIN_WAIT = Duration.ofSeconds(2);

    private final List<ProcessNode> nodes;
    private final Map<ProcessNode, Duration> cpuTimesAtHalfTime = new LinkedHashMap<>();
    private final Map<ProcessNode, Duration> waitsAtHalfTime = new LinkedHashMap<>();

    SlowStart(List<ProcessNode> nodes) {
        this.nodes = nodes;
    }

    /** Call this when half of the time for {@code init} has passed. */
    void sample() {
        for (ProcessNode node : nodes) {
            if (node.isSilent()) {
                cpuTimesAtHalfTime.put(node, node.cpuTime());
                waitsAtHalfTime.put(node, node.timeWithoutCore());
            }
        }
    }

    /** Call this after {@code init} has timed out, while the processes are still running. */
    Optional<Anomaly> warning() {
        boolean isOverloaded = isOverloaded();
        List<String> starved = cpuTimesAtHalfTime.keySet().stream()
                .filter(node -> hasWaited(node) || (isOverloaded && hasComputed(node)))
                .map(ProcessNode::id)
                .toList();
        if (starved.isEmpty()) {
            return Optional.empty();
        }
        String text = "the machine's load is the likely cause: " + starved.getFirst()
                + " was competing for a core when it should have replied to init."
                + " No other seed ran beside it, so --jobs will not help. Close other programs, or run fewer nodes";
        return Optional.of(Anomaly.warns(Outcome.BUSY_MACHINE, starved.size(), text));
    }

    private static boolean isOverloaded() {
        int cores = Runtime.getRuntime().availableProcessors();
        // The load average covers a minute, so it shows little of the nodes that this and other runs have just started.
        long started = ProcessHandle.current().children().count();
        double load = Math.max(ManagementFactory.getOperatingSystemMXBean().getSystemLoadAverage(), started);
        return load > cores;
    }

    private boolean hasWaited(ProcessNode node) {
        return node.timeWithoutCore().minus(waitsAtHalfTime.get(node)).abs().compareTo(MIN_WAIT) >= 0;
    }

    /** The total falls when a child process exits, which shows activity too. */
    private boolean hasComputed(ProcessNode node) {
        return node.cpuTime().minus(cpuTimesAtHalfTime.get(node)).abs().compareTo(MIN_CPU_TIME) >= 0;
    }
}
