package bench.explain.graph;

import bench.trace.Place;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/**
 * What an endpoint does because of one message or one timer, across all its awaits. The judge cannot see into a
 * process, so there a task consists of a message's arrival alone.
 */
public final class TracedTask {
    private final int number;
    private final String node;
    private final Optional<TracedMessage> message;
    private final Optional<TracedTask> setBy;
    final List<Integer> events = new ArrayList<>();
    final List<TracedMessage> sent = new ArrayList<>();
    Optional<Place> lastPlace = Optional.empty();
    boolean hasEnded;

    TracedTask(int number, String node, Optional<TracedMessage> message, Optional<TracedTask> setBy) {
        this.number = number;
        this.node = node;
        this.message = message;
        this.setBy = setBy;
    }

    /** Returns the number that {@code --trace} shows. */
    public int number() {
        return number;
    }

    public String node() {
        return node;
    }

    /** Returns the event that started it. */
    public int start() {
        return events.getFirst();
    }

    /** Returns the message that started it, or nothing if a timer did. */
    public Optional<TracedMessage> message() {
        return message;
    }

    /** Returns the task that set the timer that started this one. */
    public Optional<TracedTask> setBy() {
        return setBy;
    }

    /** Returns its events, in order. */
    public List<Integer> events() {
        return Collections.unmodifiableList(events);
    }

    public List<TracedMessage> sent() {
        return Collections.unmodifiableList(sent);
    }

    /** Returns the last line that it ran, if it has ended. */
    public Optional<Place> lastPlace() {
        return lastPlace;
    }

    public boolean hasEnded() {
        return hasEnded;
    }

    @Override
    public String toString() {
        return node + " task " + number;
    }
}
