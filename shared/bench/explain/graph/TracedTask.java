package bench.explain.graph;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import sim.event.Event;
import sim.event.Place;

/**
 * What an endpoint does because of one message or one timer, across all its awaits. The judge cannot see into a
 * process, so there a task consists of a message's arrival alone.
 */
public final class TracedTask {
    private final int number;
    private final String node;
    private final Optional<TracedMessage> message;
    private final Optional<TracedTask> setBy;
    private final Optional<TracedMessage> origin;
    final List<Integer> events = new ArrayList<>();
    Optional<Event.Ended> end = Optional.empty();

    TracedTask(int number, String node, Optional<TracedMessage> message, Optional<TracedTask> setBy) {
        this.number = number;
        this.node = node;
        this.message = message;
        this.setBy = setBy;
        this.origin = message.flatMap(TracedMessage::origin).or(() -> setBy.flatMap(TracedTask::origin));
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

    /** Returns the task that scheduled it. */
    public Optional<TracedTask> parent() {
        return setBy;
    }

    /** See {@link TracedMessage#origin}. */
    public Optional<TracedMessage> origin() {
        return origin;
    }

    /** Returns whether this is {@code other}, or a task that {@code other} started directly or indirectly. */
    public boolean descendsFrom(TracedTask other) {
        return Stream.iterate(this, Objects::nonNull, task -> task.setBy.orElse(null))
                .anyMatch(other::equals);
    }

    /** Returns whether this task or a descendant sent a message. For a process, any message of the node may be one. */
    public boolean caused(TracedMessage sent) {
        return sent.sender()
                .map(sender -> sender.descendsFrom(this))
                .orElse(sent.src().equals(node));
    }

    /** Returns its events, in order. */
    public List<Integer> events() {
        return Collections.unmodifiableList(events);
    }

    /** Returns the last line that it ran, if it has ended. */
    public Optional<Place> lastPlace() {
        return end.flatMap(Event.Ended::place);
    }

    public boolean hasEnded() {
        return end.isPresent();
    }
}
