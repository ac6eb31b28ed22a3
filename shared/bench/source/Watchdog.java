package bench.source;

import java.lang.Thread.State;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.locks.LockSupport;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import jdk.management.VirtualThreadSchedulerMXBean;
import node.Loop;
import sim.runtime.NodeEnded;

/**
 * Looks now and then whether nodes get on, and stops one that has kept its loop for too long. How long that is depends on the
 * processor time that was used meanwhile: on a busy machine a sound node takes its time.
 *
 * <p>It stops no node in a JVM that accepts a debugger, where a node may be standing at a breakpoint.
 */
public final class Watchdog {
    private static final Duration LOOK_EVERY = Duration.ofMillis(500);

    /** Far more than any handler takes, and short enough to wait for. In looks, since the JVM itself may be stopped. */
    private static final int LEAST_LOOKS = 10;

    /** A wait on one of the node's own collections or synchronizers cannot end, so it needs little patience. */
    private static final int LOOKS_AT_A_DEADLOCK = 2;

    private static final Pattern COLLECTION_OR_PARKING =
            Pattern.compile("java\\.util\\.(concurrent\\.|Collections|Hashtable|Vector).*"
                    + "|java\\.lang\\.(VirtualThread|System).*|jdk\\.internal\\.(misc|vm)\\..*");

    /** Far more than any handler uses. Of a loop it is the whole JVM's, which has a thread for each core and some more. */
    private static final Duration MOST_CPU = Duration.ofMillis(1_500);

    /** A thread that waits in the system's code, for a pipe that nobody writes to, looks as if it ran. */
    private static final int LOOKS_AT_THE_SYSTEM = 2 * LEAST_LOOKS;

    /** Code that is not the node's own may wait for something outside and be told from a starved one by nothing else. */
    private static final int MOST_LOOKS_AT_A_CONSTRUCTOR = 120;

    /**
     * A loop that has not begun another task since it was first seen so.
     *
     * @param cpu the JVM's at the first look; null before
     */
    record Seen(long turns, int looks, Duration cpu, boolean wasStopped) {
        static Seen at(long turns) {
            return new Seen(turns, 0, null, false);
        }

        Seen again() {
            return new Seen(turns, looks + 1, cpu == null ? cpuOfAll() : cpu, wasStopped);
        }
    }

    private static final Map<Loop, Seen> watched = new ConcurrentHashMap<>();
    private static volatile long lastBegunNanos = System.nanoTime();

    static {
        Thread.ofPlatform().daemon().name("watchdog").start(Watchdog::watch);
    }

    private Watchdog() {}

    public static void watch(Loop loop) {
        Reserve.keep();
        lastBegunNanos = System.nanoTime();
        watched.put(loop, Seen.at(loop.turns()));
    }

    public static void forget(Loop loop) {
        watched.remove(loop);
    }

    /** Ends every run in this JVM with {@code reason}, as soon as its current task yields. */
    public static void cancelAll(Error reason) {
        watched.keySet().forEach(loop -> loop.cancel(reason));
    }

    /**
     * Waits for {@code work}.
     *
     * @param thread a platform thread that does that and nothing else
     * @throws TimeoutException where it does not come to an end
     */
    static void await(Future<?> work, Thread thread) throws ExecutionException, InterruptedException, TimeoutException {
        long before = 0;
        for (int looks = 1; ; looks++) {
            try {
                work.get(LOOK_EVERY.toMillis(), TimeUnit.MILLISECONDS);
                return;
            } catch (TimeoutException e) {
                long cpuNanos = ManagementFactory.getThreadMXBean().getThreadCpuTime(thread.threadId());
                boolean waits = isWaiting(thread.getState()) && cpuNanos == before;
                if (isDebugged()) continue;
                if (looks >= LEAST_LOOKS && (waits || cpuNanos < 0 || cpuNanos > MOST_CPU.toNanos())) throw e;
                if (looks == MOST_LOOKS_AT_A_CONSTRUCTOR) throw e;
                before = cpuNanos;
            }
        }
    }

    private static boolean isDebugged() {
        return ManagementFactory.getRuntimeMXBean().getInputArguments().stream()
                .anyMatch(option -> option.startsWith("-agentlib:jdwp") || option.startsWith("-Xrunjdwp"));
    }

    static boolean isWaiting(State state) {
        return switch (state) {
            case BLOCKED, WAITING, TIMED_WAITING -> true;
            default -> false;
        };
    }

    private static Duration cpuOfAll() {
        return ProcessHandle.current().info().totalCpuDuration().orElse(Duration.ZERO);
    }

    private static void watch() {
        var thrashing = new Thrashing();
        isInNode(Thread.currentThread()); // Java links it now, while there is room
        boolean isFull = false;
        while (true) {
            long begunNanos = lastBegunNanos;
            LockSupport.parkNanos(LOOK_EVERY.toNanos());
            try {
                if (isFull || thrashing.isSeen(lastBegunNanos)) endAllForMemory(begunNanos);
                isFull = false;
                Guard.forgetTheDead();
                for (var loop : watched.keySet()) watched.computeIfPresent(loop, Watchdog::look);
            } catch (OutOfMemoryError e) {
                isFull = true; // there was not even room to look
            }
        }
    }

    /**
     * All loops share the memory, so nobody knows whose node has filled it. One that does not end is stopped like any other.
     *
     * @param begunNanos when the last run began, as of the last look: one that has begun since is not to blame for what was seen
     */
    private static void endAllForMemory(long begunNanos) {
        if (lastBegunNanos != begunNanos) return;
        Reserve.release();
        for (var loop : watched.keySet())
            loop.cancel(new OutOfMemoryError("the JVM spends almost all its time collecting garbage"));
    }

    /** @return what was seen; null where there is nothing more to look at */
    static Seen look(Loop loop, Seen before) {
        if (loop.turns() != before.turns) return Seen.at(loop.turns());
        var runner = loop.runner();
        if (runner.filter(Starvation::holdsUp).isPresent()) return before;
        State state = runner.map(Thread::getState).orElse(State.NEW);
        if (runner.isEmpty() || !isOverdue(before, runner.get(), state) || isDebugged()) return before.again();
        if (before.wasStopped) {
            giveUp(loop, runner.get(), state);
            return null;
        }
        boolean isStopped = isInNode(runner.get());
        if (isStopped) Guard.stop(runner.get());
        return new Seen(before.turns, 0, null, isStopped);
    }

    private static boolean isOverdue(Seen seen, Thread thread, State state) {
        if (seen.looks >= LOOKS_AT_A_DEADLOCK && isWaiting(state) && isInCollection(thread)) {
            return true;
        }
        if (seen.looks < LEAST_LOOKS) return false;
        if (isWaiting(state)) return true;
        if (seen.looks >= LOOKS_AT_THE_SYSTEM && isInSystem(thread)) return true;
        var now = cpuOfAll();
        return now.isZero() || now.minus(seen.cpu).compareTo(MOST_CPU) > 0; // some systems do not tell
    }

    /** Whether the thread is in a collection or synchronizer that the node called directly. */
    private static boolean isInCollection(Thread thread) {
        return Stream.of(thread.getStackTrace())
                .takeWhile(frame -> !Guard.LOADER.equals(frame.getClassLoaderName()))
                .allMatch(frame ->
                        COLLECTION_OR_PARKING.matcher(frame.getClassName()).matches());
    }

    /** Whether it is a node that keeps {@code thread}, and not other threads, which keep it from the processor. */
    private static boolean isInNode(Thread thread) {
        var trace = thread.getStackTrace();
        boolean isParkedByLoop =
                Stream.of(trace).anyMatch(frame -> frame.getClassName().startsWith(Loop.class.getName() + "$Member"));
        return !isParkedByLoop && Guard.place(trace).isPresent();
    }

    private static boolean isInSystem(Thread thread) {
        var trace = thread.getStackTrace();
        return trace.length > 0 && trace[0].isNativeMethod();
    }

    /** The node is in code that is not its own and does not come back. No thread can be ended from outside: it is left alone. */
    private static void giveUp(Loop loop, Thread thread, State state) {
        var place = Guard.place(thread.getStackTrace())
                .map(frame -> ": see " + frame.getFileName() + ":" + frame.getLineNumber());
        String what = switch (state) {
            case BLOCKED ->
                "blocks on a lock that is probably held across an await, as when the function given to"
                        + " ConcurrentHashMap.compute() awaits; await outside that call, or use a Mutex";
            case WAITING, TIMED_WAITING -> Hazard.WAITING.toString();
            default -> "seems to be in an infinite loop and cannot be stopped";
        };
        loop.abandon(NodeEnded.runaway(what + place.orElse("")));
        var processors = ManagementFactory.getPlatformMXBean(VirtualThreadSchedulerMXBean.class);
        processors.setParallelism(processors.getParallelism() + 1); // it keeps one for itself
    }
}
