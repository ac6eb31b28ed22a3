package bench.explain.graph;

import bench.history.History;
import bench.history.Operation;
import bench.slice.Recording;
import bench.slice.Step;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import sim.event.Event;
import sim.event.Place;
import sim.event.Trace;
import sim.fault.Act;
import sim.fault.Cut;
import sim.fault.Effect;
import sim.fault.NodeChange;
import text.Durations;

/**
 * The events of a traced run, ordered by happens-before. An event's id is its index in the trace, so an event has a
 * greater id than every event that happens before it.
 *
 * <p>An event has at most two direct predecessors: the previous event at the same endpoint, and the send of the
 * message that it delivers or drops.
 */
public final class EventGraph {
    /** Identifies a request and its forwarded copies, so that their replies can find them. */
    private record RequestId(String src, Long msgId) {}

    /** An event with its links. {@code endpoint}, {@code task} and {@code message} are null where it has none. */
    private record Vertex(Event event, String endpoint, TracedTask task, TracedMessage message) {}

    private final History<?> history;
    private final Trace trace;
    private final List<Vertex> vertices = new ArrayList<>();
    private final Map<Integer, TracedMessage> messages = new LinkedHashMap<>();
    private final Map<Integer, TracedTask> tasks = new LinkedHashMap<>();
    private final List<TracedOperation> operations = new ArrayList<>();
    private final Map<Integer, TracedOperation> operationsByLine = new HashMap<>();
    private final Map<Integer, Operation<?>> historyByInvocation = new HashMap<>();
    private final Map<String, TracedOperation> openByClient = new HashMap<>();
    private final Map<RequestId, List<TracedMessage>> requests = new HashMap<>();
    private Optional<Recording> recording = Optional.empty();
    private Optional<String> mainFile = Optional.empty();
    private Attribution attribution;
    private long startNanos;

    private EventGraph(History<?> history, Trace trace) {
        this.history = history;
        this.trace = trace;
    }

    public static EventGraph of(History<?> history, Trace trace) {
        var graph = new EventGraph(history, trace);
        for (var operation : history.operations()) {
            graph.historyByInvocation.put(operation.invocation().index(), operation);
        }
        trace.events().forEach(graph::add);
        return graph;
    }

    /** Returns the graph of a recorded run. A recording with a problem is left out. */
    public static EventGraph of(History<?> history, Trace trace, Optional<Recording> recording) {
        EventGraph graph = of(history, trace);
        graph.mainFile = recording.map(Recording::mainFile);
        graph.recording = recording.filter(each -> each.problem().isEmpty());
        return graph;
    }

    public Optional<Recording> recording() {
        return recording;
    }

    /** See {@link Recording#stepAt}. */
    public Optional<Step> stepAt(int id) {
        return recording.flatMap(each -> each.stepAt(id));
    }

    public Optional<TracedTask> task(int number) {
        return Optional.ofNullable(tasks.get(number));
    }

    public History<?> history() {
        return history;
    }

    public Trace trace() {
        return trace;
    }

    public int size() {
        return vertices.size();
    }

    public Event event(int id) {
        return vertices.get(id).event();
    }

    /** Returns the ids of all events of one type, in order. */
    public IntStream idsOf(Class<? extends Event> type) {
        return IntStream.range(0, size()).filter(id -> type.isInstance(event(id)));
    }

    /** Returns the time of an event on the history's clock, which starts when the nodes have been initialised. */
    public long nanos(int id) {
        return event(id).timeNanos() - startNanos;
    }

    /** Returns the node, service or client at which an event happens. Events in the network have none. */
    public Optional<String> endpointOf(int id) {
        return Optional.ofNullable(vertices.get(id).endpoint());
    }

    public Optional<TracedTask> taskOf(int id) {
        return Optional.ofNullable(vertices.get(id).task());
    }

    /** Returns the task that ran last on an event's node. Unlike {@link #taskOf}, this also works for a declaration. */
    public Optional<TracedTask> runningTask(int event) {
        return IntStream.iterate(event, id -> id >= 0, id -> id - 1)
                .boxed()
                .flatMap(id -> taskOf(id).stream())
                .filter(task -> endpointOf(event).equals(Optional.of(task.node())))
                .findFirst();
    }

    /** Returns the message that an event sends, delivers, drops, delays or duplicates. */
    public Optional<TracedMessage> messageOf(int id) {
        return Optional.ofNullable(vertices.get(id).message());
    }

    /** Returns the source line of an event. */
    public Optional<Place> placeOf(int id) {
        return switch (event(id)) {
            case Event.Sent sent -> message(sent.message()).place();
            case Event.Changed changed -> Optional.ofNullable(changed.place());
            case Event.Awaits awaits -> awaits.place();
            case Event.Logged logged -> logged.place();
            case Event.Declared declared -> declared.place();
            case Event.Threw threw -> threw.frames().stream().findFirst();
            case Event.Ended ended -> ended.place();
            default -> Optional.empty();
        };
    }

    /** Returns {@code " at line 30"}, or {@code " at 4.java:30"} for a further file. It is empty without a line. */
    public String where(int id) {
        return placeOf(id).map(this::where).orElse("");
    }

    public String where(Place place) {
        return " at " + name(place);
    }

    /** Returns {@code line 7} for the node's main file, and {@code RaftLog.java:53} for any other. */
    public String name(Place place) {
        boolean isMainFile = mainFile.map(place.file()::equals).orElseGet(() -> isOnlyFile(place.file()));
        return isMainFile ? "line " + place.line() : place.toString();
    }

    private boolean isOnlyFile(String file) {
        return IntStream.range(0, size())
                .boxed()
                .flatMap(id -> placeOf(id).stream())
                .allMatch(place -> place.file().equals(file));
    }

    /** Returns {@code at 4.1 ms}. */
    public String when(int id) {
        return nanos(id) < 0 ? "during start-up" : "at " + Durations.rounded(nanos(id));
    }

    /** Returns all messages, in the order in which they were sent. */
    public List<TracedMessage> messages() {
        return List.copyOf(messages.values());
    }

    public TracedMessage message(int number) {
        return messages.get(number);
    }

    /** Returns whether the run shows that a task, or a task that it started, sent a request. */
    public boolean isSentFor(TracedMessage request, TracedTask task) {
        if (!trace.isFromWire()) {
            return task.caused(request);
        }
        if (attribution == null) {
            attribution = new Attribution(this);
        }
        return attribution.handlerOf(request).equals(Optional.of(task));
    }

    /** Returns the messages that a task sent, in order. */
    public List<TracedMessage> sentBy(TracedTask task) {
        return task.events().stream()
                .filter(id -> event(id) instanceof Event.Sent)
                .flatMap(id -> messageOf(id).stream())
                .toList();
    }

    /** Returns the event at which a task ended with an exception. */
    public Optional<Integer> exceptionOf(TracedTask task) {
        return task.events().stream()
                .filter(id -> event(id) instanceof Event.Threw)
                .findFirst();
    }

    /** Returns all tasks, in the order in which they started. */
    public List<TracedTask> tasks() {
        return List.copyOf(tasks.values());
    }

    /** Returns all client operations, in the order in which they were invoked. */
    public List<TracedOperation> operations() {
        return Collections.unmodifiableList(operations);
    }

    /** Returns the client operations before the final phase. */
    public List<TracedOperation> mainOperations() {
        return operations.stream()
                .filter(each -> each.operation().invocation().index() < history.finalPhase())
                .toList();
    }

    /** Returns the first request of each main operation. One that only changes its client has none. */
    public List<TracedMessage> mainRequests() {
        return mainOperations().stream()
                .flatMap(operation -> operation.requests().stream().limit(1))
                .toList();
    }

    /** Returns the operation that a line of the history invokes or completes. */
    public Optional<TracedOperation> operationAt(int historyLine) {
        return Optional.ofNullable(operationsByLine.get(historyLine));
    }

    /** Returns the faults of the run, without changes of its nodes, and partitions that dropped no message. */
    public List<Act> effectiveFaults() {
        var dropping = messages.values().stream()
                .flatMap(message -> message.drop().stream())
                .collect(Collectors.toSet());
        return trace.events().stream()
                .flatMap(event -> switch (event) {
                    case Event.Began began -> Stream.of(began.act());
                    case Event.Befell befell -> Stream.of(befell.act());
                    default -> Stream.<Act>empty();
                })
                .filter(act -> !(act.effect() instanceof Cut) || dropping.contains(act))
                .filter(act -> !(act.effect() instanceof NodeChange))
                .toList();
    }

    /** Returns the first crash of a node between two events. */
    public Optional<Integer> crash(String node, int after, int before) {
        return IntStream.range(after, Math.min(before, size()))
                .filter(id -> event(id) instanceof Event.Began began
                        && began.act().effect().crashes(node))
                .boxed()
                .findFirst();
    }

    /** Returns an event and all events that happen after it. */
    public BitSet future(int id) {
        var future = new BitSet();
        var reached = new HashSet<String>();
        for (int each = id; each < size(); each++) {
            boolean followsSend = messageOf(each)
                    .filter(message -> future.get(message.sent()))
                    .isPresent();
            if (each == id || followsSend || reached.contains(vertices.get(each).endpoint())) {
                future.set(each);
                endpointOf(each).ifPresent(reached::add);
            }
        }
        return future;
    }

    private void add(Event event) {
        switch (event) {
            case Event.Invoked invoked -> addInvocation(invoked);
            case Event.Completed completed -> addCompletion(completed);
            case Event.Sent sent -> addSend(sent);
            case Event.Received received -> {
                var message = message(received.message());
                message.deliveries.add(addTask(received, received.task(), received.node(), message, Optional.empty()));
            }
            case Event.Woke woke -> addTask(woke, woke.task(), woke.node(), null, woke.setBy());
            case Event.Lost lost -> {
                message(lost.message()).drop = Optional.of(lost.act());
                link(event, null, null, message(lost.message()));
            }
            case Event.Befell befell -> {
                message(befell.message()).fault = Optional.of(befell.act());
                link(event, null, null, message(befell.message()));
            }
            case Event.Began began -> link(event, victim(began.act().effect()), null, null);
            case Event.Over over -> link(event, victim(over.act().effect()), null, null);
            case Event.Changed changed -> addStep(event, changed.task());
            case Event.Awaits awaits -> addStep(event, awaits.task());
            case Event.Resumes resumes -> addStep(event, resumes.task());
            case Event.Signalled signalled -> addStep(event, signalled.task());
            case Event.Threw threw -> addStep(event, threw.task());
            case Event.Ended ended -> {
                tasks.get(ended.task()).end = Optional.of(ended);
                addStep(event, ended.task());
            }
            case Event.Logged logged -> link(event, logged.node(), null, null);
            case Event.Declared declared -> link(event, declared.node(), null, null);
            case Event.Synced synced -> link(event, synced.node(), null, null);
            default -> link(event, null, null, null);
        }
    }

    private static String victim(Effect effect) {
        return effect instanceof Effect.OfNode ofNode ? ofNode.node() : null;
    }

    private void addInvocation(Event.Invoked invoked) {
        var recorded = historyByInvocation.get(invoked.op());
        if (operations.isEmpty()) {
            startNanos = invoked.timeNanos() - recorded.startNanos();
        }
        var operation = new TracedOperation(recorded, invoked.server(), size());
        operations.add(operation);
        operationsByLine.put(invoked.op(), operation);
        openByClient.put(invoked.client(), operation);
        link(invoked, invoked.client(), null, null);
    }

    private void addCompletion(Event.Completed completed) {
        var operation = openByClient.remove(completed.client());
        if (operation != null) {
            operation.completed = Optional.of(size());
            operationsByLine.put(completed.op(), operation);
        }
        link(completed, completed.client(), null, null);
    }

    private void addSend(Event.Sent sent) {
        var content = sent.content();
        var sender = sent.task().map(tasks::get);
        var message = new TracedMessage(sent.message(), size(), content, sender, sent.place());
        messages.put(message.number(), message);
        if (message.isReply()) {
            addReply(message, requests.getOrDefault(new RequestId(content.dest(), content.inReplyTo()), List.of()));
        } else if (message.expectsReply()) {
            requests.computeIfAbsent(new RequestId(content.src(), content.msgId()), _ -> new ArrayList<>())
                    .add(message);
            Optional.ofNullable(openByClient.get(content.src()))
                    .ifPresent(operation -> operation.requests.add(message));
        }
        link(sent, content.src(), sender.orElse(null), message);
    }

    /** After forwarding, another node than the receiver replies. A node may reuse an id, but a client does not. */
    private static void addReply(TracedMessage reply, List<TracedMessage> candidates) {
        reply.request = candidates.reversed().stream()
                .min(Comparator.comparing(request -> !request.dest().equals(reply.src())));
        candidates.stream()
                .filter(request -> Endpoints.isClient(request.src()) || reply.request.equals(Optional.of(request)))
                .forEach(request -> request.replies.add(reply));
    }

    private TracedTask addTask(Event start, int number, String node, TracedMessage message, Optional<Integer> setBy) {
        var task = new TracedTask(number, node, Optional.ofNullable(message), setBy.map(tasks::get));
        tasks.put(number, task);
        link(start, node, task, message);
        return task;
    }

    private void addStep(Event event, int taskNumber) {
        var task = tasks.get(taskNumber);
        link(event, task.node(), task, null);
    }

    private void link(Event event, String endpoint, TracedTask task, TracedMessage message) {
        if (task != null) {
            task.events.add(size());
        }
        vertices.add(new Vertex(event, endpoint, task, message));
    }
}
