package bench.process;

import java.util.Optional;

/**
 * Divides a heap among the processes of a Java node. A judge whose own heap is limited sets this, because each process
 * could otherwise take a quarter of the machine's memory.
 */
public final class NodeHeap {
    /** The variable in which a node's executable gets its {@code -Xmx} option. */
    public static final String VARIABLE = "NODE_HEAP_OPTION";

    private static final String PROPERTY = "bench.nodeHeapMegabytes";
    private static final long MIN_MEGABYTES = 64;

    /** Several small clusters run at the same time. */
    private static final long MAX_MEGABYTES = 512;

    private NodeHeap() {}

    /** Returns the option for a judge's JVM, with which the processes of each cluster share this much. */
    public static String option(long megabytes) {
        return "-D" + PROPERTY + "=" + megabytes;
    }

    /** Returns the {@code -Xmx} option for one process of a cluster, if this judge has a limit. */
    public static Optional<String> shareOf(int nodeCount) {
        return Optional.ofNullable(Long.getLong(PROPERTY))
                .map(total -> "-Xmx" + Math.clamp(total / nodeCount, MIN_MEGABYTES, MAX_MEGABYTES) + "m");
    }
}
