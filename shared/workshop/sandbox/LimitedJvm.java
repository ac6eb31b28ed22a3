package workshop.sandbox;

import bench.process.JvmCommand;
import bench.process.NodeHeap;
import bench.support.Repository;
import java.util.List;
import sim.engine.OwnName;

/** A JVM for learners' code, inside a sandbox or not. Its heap is bounded, and a node sends only in its own name. */
public final class LimitedJvm {
    /** Enough for every stage, and small enough that a leaking node fills it before the machine swaps. */
    private static final long DEFAULT_MAX_HEAP_BYTES = 2L << 30;

    private LimitedJvm() {}

    /** Returns the command line that runs {@code main} in such a JVM. */
    public static List<String> command(Class<?> main) {
        long maxHeapMegabytes =
                Math.min(DEFAULT_MAX_HEAP_BYTES, Runtime.getRuntime().maxMemory()) >> 20;
        // In another working directory, the JVM might not find the course by itself.
        String root = "-Dbench.root=" + Repository.root().toAbsolutePath();
        return JvmCommand.likeThisOne(
                main,
                List.of("-Xmx" + maxHeapMegabytes + "m", NodeHeap.option(maxHeapMegabytes), OwnName.OPTION, root));
    }
}
