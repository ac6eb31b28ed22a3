package sim.engine;

import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import node.Loop;
import sim.event.Recorder;
import sim.runtime.MomentaryRandom;
import sim.runtime.NodeEnded;

/**
 * A loop whose clock jumps to the next event: a minute of the world takes as long as its events do. Events of the same instant
 * run in an order that the seed decides, since in the real world nothing orders them.
 */
public final class VirtualTime extends Loop {
    private static final int MOST_TASKS_OF_AN_INSTANT = 1_000_000;

    private final EventQueue events = new EventQueue();
    private final RandomGenerator ties;
    private final Recorder recorder;
    private Supplier<Runnable> beforeEachStep = () -> null;
    private long timeNanos;
    private int tasksOfThisInstant;
    private boolean closed;

    /** @param ties decides the order of what happens at the same instant */
    public VirtualTime(RandomGenerator ties) {
        this(ties, Recorder.NONE);
    }

    /** As above, and notes in {@code recorder} which tasks await. */
    public VirtualTime(RandomGenerator ties, Recorder recorder) {
        this.recorder = recorder;
        this.ties = new MomentaryRandom(ties.nextLong(), this::nanoTime);
    }

    @Override
    public void close() {
        closed = true;
    }

    public boolean isClosed() {
        return closed;
    }

    /** Lets {@code hook} run before each event. If it returns a task, that task runs instead, and the event waits. */
    public void beforeEachStep(Supplier<Runnable> hook) {
        beforeEachStep = hook;
    }

    /** Returns how many events have run. */
    public long steps() {
        return events.polled();
    }

    /** Whether an event is due at or before {@code deadlineNanos}. */
    public boolean hasStepUntil(long deadlineNanos) {
        return !events.isEmpty() && events.peek().timeNanos <= deadlineNanos;
    }

    /** Moves the clock forward to a time before which no event is due. */
    public void skipTo(long laterNanos) {
        if (laterNanos > timeNanos) {
            timeNanos = laterNanos;
            tasksOfThisInstant = 0;
        }
    }

    @Override
    public long nanoTime() {
        return timeNanos;
    }

    @Override
    public void after(long delayNanos, Runnable task) {
        long delay = Math.max(0, delayNanos);
        if (delay == 0 && ++tasksOfThisInstant > MOST_TASKS_OF_AN_INSTANT)
            throw NodeEnded.runaway("keeps starting tasks without letting time pass");
        events.add(timeNanos, delay, ties.nextLong(), task);
    }

    @Override
    protected void awaits() {
        recorder.awaits();
    }

    @Override
    protected void resumes() {
        recorder.resumes();
    }

    @Override
    protected void unwinds() {
        recorder.unwinds();
    }

    @Override
    protected void wakes(Thread waiter) {
        recorder.signals(waiter);
    }

    @Override
    protected Runnable next() {
        Runnable inserted = closed ? null : beforeEachStep.get();
        return inserted != null ? inserted : nextEvent();
    }

    // tag::next[]
    private Runnable nextEvent() {
        if (closed || events.isEmpty()) return null;
        var event = events.poll();
        if (event.timeNanos > timeNanos) tasksOfThisInstant = 0;
        timeNanos = event.timeNanos;
        return event.task;
    }
    // end::next[]
}
