package bench.check;

import bench.checker.Anomaly;
import bench.run.Outcome;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.LockSupport;

/**
 * Measures how busy the machine is during a run. One thread of the judge computes briefly at intervals, and compares
 * the wall time with its own CPU time. That needs no view of other processes, so it also works in a container.
 */
final class LoadMeter implements AutoCloseable {
    /** Longer than a time slice, because schedulers favour a thread that has just woken up. */
    private static final long WORK_NANOS = 20_000_000;

    private static final long PAUSE_NANOS = 500_000_000;

    /** A coarse timer or a garbage collection can cause this much delay on an idle machine. */
    private static final long NOISE_NANOS = 50_000_000;

    /** On two cores, a run by itself gives up to 1.3, and one busy loop per core about 2. */
    private static final double BUSY_SLOWDOWN = 1.5;

    private static final Set<LoadMeter> OPEN = ConcurrentHashMap.newKeySet();

    static {
        Thread.ofPlatform().daemon().name("load meter").start(LoadMeter::sampleForever);
    }

    private long wallNanos;
    private long cpuNanos;
    private boolean areNodesUp;

    static LoadMeter start() {
        var meter = new LoadMeter();
        OPEN.add(meter);
        return meter;
    }

    private static void sampleForever() {
        ThreadMXBean clock = ManagementFactory.getThreadMXBean();
        while (clock.isThreadCpuTimeEnabled()) {
            long latestStart = System.nanoTime() + PAUSE_NANOS + NOISE_NANOS;
            LockSupport.parkNanos(PAUSE_NANOS);
            long wallStart = Math.min(System.nanoTime(), latestStart); // A stall during the pause counts too.
            long cpuStart = clock.getCurrentThreadCpuTime();
            long used = 0;
            while (used < WORK_NANOS && !OPEN.isEmpty()) {
                used = clock.getCurrentThreadCpuTime() - cpuStart;
            }
            for (LoadMeter meter : OPEN) {
                meter.add(System.nanoTime() - wallStart, used);
            }
        }
    }

    synchronized void add(long wall, long cpu) {
        wallNanos += wall;
        cpuNanos += cpu;
    }

    /** Starting the nodes makes any machine busy, so that load counts only if they never come up. */
    synchronized void nodesAreUp() {
        if (!areNodesUp) {
            areNodesUp = true;
            wallNanos = 0;
            cpuNanos = 0;
        }
    }

    /** Returns a warning if the machine has been busy. */
    synchronized Optional<Anomaly> warning() {
        if (cpuNanos == 0 || wallNanos < BUSY_SLOWDOWN * cpuNanos + NOISE_NANOS) {
            return Optional.empty();
        }
        String text = String.format(
                Locale.ROOT, "the judge's own work took %.1f times its CPU time", (double) wallNanos / cpuNanos);
        return Optional.of(Anomaly.warns(Outcome.BUSY_MACHINE, 1, text));
    }

    @Override
    public void close() {
        OPEN.remove(this);
    }
}
