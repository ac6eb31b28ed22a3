package bench.source;

import java.lang.management.GarbageCollectorMXBean;
import java.lang.management.ManagementFactory;
import java.lang.management.MemoryPoolMXBean;
import java.time.Duration;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;

/**
 * Whether Java does little but look for memory, and finds next to none. It may go on so for ten minutes and more: it says that
 * there is none only when it finds nothing at all. This holds for a collector that stops the program, as the bench's does.
 */
public final class Thrashing {
    private static final Duration WINDOW = Duration.ofSeconds(5);
    private static final double MOST_COLLECTING = 0.8; // of the time

    /** On a busy machine a single look at a great heap takes as long, and may find plenty. */
    private static final double LEAST_IN_USE = 0.9; // of the memory for what lives long, after a look

    // looked up beforehand, and asked in plain loops: there is next to no room when it matters
    private static final List<GarbageCollectorMXBean> COLLECTORS = ManagementFactory.getGarbageCollectorMXBeans();
    private static final List<MemoryPoolMXBean> LONG_LIVED = ManagementFactory.getMemoryPoolMXBeans().stream()
            .filter(pool -> pool.getName().matches(".*(Old|Tenured).*"))
            .toList();

    private final LongSupplier nanoTime;
    private final LongSupplier collectingMillis;
    private final BooleanSupplier isFull;
    private long sinceNanos;
    private long collectedMillis;

    Thrashing() {
        this(System::nanoTime, Thrashing::collectingMillis, Thrashing::isFull);
    }

    /**
     * @param collectingMillis how long Java has looked for memory so far
     * @param isFull whether it found next to none when it last looked
     */
    Thrashing(LongSupplier nanoTime, LongSupplier collectingMillis, BooleanSupplier isFull) {
        this.nanoTime = nanoTime;
        this.collectingMillis = collectingMillis;
        this.isFull = isFull;
        begin();
    }

    private void begin() {
        sinceNanos = nanoTime.getAsLong();
        collectedMillis = collectingMillis.getAsLong();
    }

    /**
     * To be asked again and again: it tells of the last window of time that is over.
     *
     * @param lastBegunNanos when the last run began: it is not to blame for what was before
     */
    boolean isSeen(long lastBegunNanos) {
        if (lastBegunNanos - sinceNanos > 0) begin();
        long passedNanos = nanoTime.getAsLong() - sinceNanos;
        if (passedNanos < WINDOW.toNanos()) return false;
        long before = collectedMillis;
        begin();
        return (collectedMillis - before) * 1e6 > MOST_COLLECTING * passedNanos && isFull.getAsBoolean();
    }

    private static long collectingMillis() {
        long sum = 0;
        for (var collector : COLLECTORS) sum += collector.getCollectionTime();
        return sum;
    }

    /** Whether Java found next to no memory when it last looked. */
    public static boolean isFull() {
        for (var pool : LONG_LIVED) {
            var usage = pool.getCollectionUsage();
            if (usage.getUsed() > LEAST_IN_USE * usage.getMax()) return true;
        }
        return false;
    }
}
