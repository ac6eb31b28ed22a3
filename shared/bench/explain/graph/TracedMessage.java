package bench.explain.graph;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import node.Message;
import sim.event.Place;
import sim.fault.Act;
import tools.jackson.databind.node.ObjectNode;

/** A message of a traced run, and what became of it. Events are named by their ids in the {@link EventGraph}. */
public final class TracedMessage {

    private final int number;
    private final int sent;
    private final Message content;
    private final Optional<TracedTask> sender;
    private final Optional<Place> place;
    final List<TracedTask> deliveries = new ArrayList<>();
    final List<TracedMessage> replies = new ArrayList<>();
    Optional<TracedMessage> request = Optional.empty();
    Optional<Act> drop = Optional.empty();
    Optional<Act> fault = Optional.empty();

    TracedMessage(int number, int sent, Message content, Optional<TracedTask> sender, Optional<Place> place) {
        this.number = number;
        this.sent = sent;
        this.content = content;
        this.sender = sender;
        this.place = place;
    }

    /** Returns the number that {@code --trace} shows. */
    public int number() {
        return number;
    }

    /** Returns the event that sent it. */
    public int sent() {
        return sent;
    }

    public String src() {
        return content.src();
    }

    public String dest() {
        return content.dest();
    }

    public String type() {
        return content.type();
    }

    public ObjectNode body() {
        return content.body();
    }

    /** Returns the task that sent it, or nothing if the sender is a process. */
    public Optional<TracedTask> sender() {
        return sender;
    }

    /** Returns the line that sent it. For a handler's return value, that is the handler's last line. */
    public Optional<Place> place() {
        return place.or(() -> sender.flatMap(TracedTask::lastPlace));
    }

    /** Returns the tasks that its arrival started: none if it did not arrive, and two if it was duplicated. */
    public List<TracedTask> deliveries() {
        return Collections.unmodifiableList(deliveries);
    }

    public boolean arrivesBefore(int event) {
        return deliveries.stream().anyMatch(delivery -> delivery.start() < event);
    }

    /** Returns the fault that dropped it. */
    public Optional<Act> drop() {
        return drop;
    }

    /** Returns the fault that dropped, delayed or duplicated this message alone. A partition is not such a fault. */
    public Optional<Act> fault() {
        return fault;
    }

    /** Returns its {@link #drop} and its {@link #fault}. */
    public List<Act> faults() {
        return Stream.concat(drop.stream(), fault.stream()).distinct().toList();
    }

    /** Returns the client's request that led to it, through any messages and timers. That may be an {@code init}. */
    public Optional<TracedMessage> origin() {
        return Endpoints.isClient(src()) ? Optional.of(this) : sender.flatMap(TracedTask::origin);
    }

    /** Returns the request that this message replies to. */
    public Optional<TracedMessage> request() {
        return request;
    }

    /** Returns the replies that were sent, whether or not they arrived. */
    public List<TracedMessage> replies() {
        return Collections.unmodifiableList(replies);
    }

    public boolean isReply() {
        return content.inReplyTo() != null;
    }

    public boolean expectsReply() {
        return !isReply() && content.msgId() != null;
    }

    public boolean isError() {
        return type().equals("error");
    }

    /** Returns the error with which the receiver replied, if it sent nothing else. */
    public Optional<TracedMessage> rejection() {
        return replies.stream().findFirst().filter(_ -> replies.stream().allMatch(TracedMessage::isError));
    }

    /** Returns whether it travels between nodes, or between a node and a service. */
    public boolean isBetweenServers() {
        return !Endpoints.isClient(src()) && !Endpoints.isClient(dest());
    }

    public boolean isBetweenNodes() {
        return Endpoints.isNode(src()) && Endpoints.isNode(dest());
    }

    /** Returns {@code n0 -> n1}. */
    public String route() {
        return src() + " -> " + dest();
    }

    /** Returns its type and payload: {@code broadcast 7}, {@code send key 9, msg 2}. */
    public String text() {
        return Bodies.message(body());
    }

    @Override
    public String toString() {
        return "#" + number + " " + route() + " " + text();
    }
}
