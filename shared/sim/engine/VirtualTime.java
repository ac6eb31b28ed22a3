package sim.engine;

import java.util.PriorityQueue;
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
    // tag::event[]
    private record Event(long timeNanos, long tie, long number, Runnable task) implements Comparable<Event> {
        @Override
        public int compareTo(Event other) {
            if (timeNanos != other.timeNanos) return Long.compare(timeNanos, other.timeNanos);
            return tie != other.tie ? Long.compare(tie, other.tie) : Long.compare(number, other.number);
        }
    }
    // end::event[]

    private static final int MOST_TASKS_OF_AN_INSTANT = 1_000_000;

    private final PriorityQueue<Event> events = new PriorityQueue<>();
    private final RandomGenerator ties;
    private final Recorder recorder;
    private Supplier<Runnable> beforeEachStep = () -> null;
    private long timeNanos;
    private long scheduled;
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
        return scheduled - events.size();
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
        long dueNanos = delay < Long.MAX_VALUE - timeNanos ? timeNanos + delay : Long.MAX_VALUE;
        events.add(new Event(dueNanos, ties.nextLong(), scheduled++, task));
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
