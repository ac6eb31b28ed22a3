package bench.source;

import java.lang.management.ManagementFactory;
import java.util.stream.Stream;
import jdk.management.VirtualThreadSchedulerMXBean;

/**
 * Recognises a node that other runs hold up. Virtual threads are not preempted, so one that has paused at a shared lock
 * can wait for seconds until a carrier thread is free.
 */
final class Starvation {
    private Starvation() {}

    static boolean holdsUp(Thread thread) {
        // Only the description of a virtual thread shows its carrier, after an @.
        boolean hasNoCarrier = thread.isVirtual() && !thread.toString().contains("@");
        return hasNoCarrier
                && (thread.getState() == Thread.State.RUNNABLE || waitsInJackson(thread))
                && areCarriersScarce();
    }

    private static boolean areCarriersScarce() {
        return ManagementFactory.getPlatformMXBean(VirtualThreadSchedulerMXBean.class)
                        .getQueuedVirtualThreadCount()
                > 0;
    }

    /** All runs share Jackson's caches, and the next thread in line for their locks may itself have no carrier. */
    private static boolean waitsInJackson(Thread thread) {
        return Stream.of(thread.getStackTrace())
                .takeWhile(frame -> !Guard.LOADER.equals(frame.getClassLoaderName()))
                .anyMatch(frame -> frame.getClassName().startsWith("tools.jackson."));
    }
}
