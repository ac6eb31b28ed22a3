package bench.check;

import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.LockSupport;

/**
 * Measures how busy the machine is during a run. One thread of the judge computes briefly at intervals, and compares
 * the wall time with its own CPU time. In between it takes short pauses, and one that ends late shows a stall. That
 * needs no view of other processes, so it also works in a container.
 */
final class LoadMeter implements AutoCloseable {
    /** Longer than a time slice, because schedulers favour a thread that has just woken up. */
    private static final long WORK_NANOS = 20_000_000;

    private static final long PAUSE_NANOS = 25_000_000;
    private static final int PAUSES_PER_WORK = 20;

    /** A coarse timer or a garbage collection can cause this much delay on an idle machine. */
    private static final long NOISE_NANOS = 50_000_000;

    private static final Set<LoadMeter> OPEN = ConcurrentHashMap.newKeySet();

    static {
        Thread.ofPlatform().daemon().name("load meter").start(LoadMeter::sampleForever);
    }

    private long wallNanos;
    private long cpuNanos;
    private long pausedNanos;
    private long stalledNanos;
    private long longestStallNanos;
    private boolean areNodesUp;
    private boolean hasLengthenedWait;

    static LoadMeter start() {
        var meter = new LoadMeter();
        OPEN.add(meter);
        return meter;
    }

    private static void sampleForever() {
        ThreadMXBean clock = ManagementFactory.getThreadMXBean();
        while (clock.isThreadCpuTimeEnabled()) {
            for (int i = 0; i < PAUSES_PER_WORK; i++) {
                long start = System.nanoTime();
                LockSupport.parkNanos(PAUSE_NANOS);
                OPEN.forEach(meter -> meter.addPause(System.nanoTime() - start, PAUSE_NANOS));
            }
            long wallStart = System.nanoTime();
            long cpuStart = clock.getCurrentThreadCpuTime();
            long used = 0;
            while (used < WORK_NANOS && !OPEN.isEmpty()) {
                used = clock.getCurrentThreadCpuTime() - cpuStart;
            }
            for (LoadMeter meter : OPEN) {
                meter.addWork(System.nanoTime() - wallStart, used);
            }
        }
    }

    synchronized void addWork(long wall, long cpu) {
        wallNanos += wall;
        cpuNanos += cpu;
        longestStallNanos = Math.max(longestStallNanos, wall - cpu);
    }

    synchronized void addPause(long actual, long planned) {
        pausedNanos += planned;
        if (actual - planned > NOISE_NANOS) {
            stalledNanos += actual - planned;
            longestStallNanos = Math.max(longestStallNanos, actual - planned);
        }
    }

    /** Starting the nodes makes any machine busy, so that load counts only if they never come up. */
    synchronized void nodesAreUp() {
        if (!areNodesUp) {
            areNodesUp = true;
            wallNanos = 0;
            cpuNanos = 0;
            pausedNanos = 0;
            stalledNanos = 0;
            longestStallNanos = 0;
        }
    }

    /** Returns the load so far. Other processes slow down the work, and a throttled container stalls the pauses too. */
    synchronized Load load() {
        double ofWork = cpuNanos == 0 ? 1 : (double) (wallNanos - NOISE_NANOS) / cpuNanos;
        double ofPauses = pausedNanos == 0 ? 1 : 1 + (double) stalledNanos / pausedNanos;
        return new Load(Math.max(ofWork, ofPauses), Duration.ofNanos(longestStallNanos), hasLengthenedWait);
    }

    /** Returns the factor for the run's final wait. The run must apply it, because {@link #load} then says so. */
    synchronized double lengthenWait() {
        hasLengthenedWait = true;
        return load().waitFactor();
    }

    @Override
    public void close() {
        OPEN.remove(this);
    }
}
