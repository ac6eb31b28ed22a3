package sim.runtime;

import java.time.Instant;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;

/**
 * The clocks and randomness of one incarnation of a simulated node. Nodes share a JVM, so the judge's substitutes for
 * the JDK's methods look here for the node that called them.
 */
public final class NodeEnvironment {
    private static final ScopedValue<NodeEnvironment> CURRENT = ScopedValue.newInstance();

    /** Serves node code outside any run, such as a constructor that is being tried out. */
    private static final ThreadLocal<NodeEnvironment> DETACHED = ThreadLocal.withInitial(
            () -> new NodeEnvironment("", InstantSource.fixed(Instant.EPOCH), () -> 0, new SplittableRandom(0)));

    private final String nodeId;
    private final InstantSource wallClock;
    private final LongSupplier elapsedNanos;
    private final RandomGenerator random;
    private final Map<Class<?>, Object> attachments = new HashMap<>();

    public NodeEnvironment(String nodeId, InstantSource wallClock, LongSupplier elapsedNanos, RandomGenerator random) {
        this.nodeId = nodeId;
        this.wallClock = wallClock;
        this.elapsedNanos = elapsedNanos;
        this.random = random;
    }

    public static NodeEnvironment current() {
        return CURRENT.isBound() ? CURRENT.get() : DETACHED.get();
    }

    /** Runs a task of the node in this environment. */
    public void run(Runnable task) {
        ScopedValue.where(CURRENT, this).run(task);
    }

    /** Returns the bindings under which a task runs in this environment and prints to {@code output}. */
    public ScopedValue.Carrier printingTo(NodeOutput.Lines output) {
        return ScopedValue.where(CURRENT, this).where(NodeOutput.LINES, output);
    }

    /** Runs the node's constructor and field initialisers in this environment. */
    public <T> T construct(Supplier<T> constructor) {
        return ScopedValue.where(CURRENT, this).call(constructor::get);
    }

    /** Returns the id that the node has or will get, which is empty outside any run. */
    public String nodeId() {
        return nodeId;
    }

    /** Returns the node's wall-clock time, which clock faults move. */
    public Instant now() {
        return wallClock.instant();
    }

    /** Returns the time since the run began, which never goes back. */
    public long elapsedNanos() {
        return elapsedNanos.getAsLong();
    }

    public RandomGenerator random() {
        return random;
    }

    /** Returns this incarnation's object of a type, and creates it on first use. */
    public <T> T attachment(Class<T> type, Supplier<T> constructor) {
        return type.cast(attachments.computeIfAbsent(type, _ -> constructor.get()));
    }
}
