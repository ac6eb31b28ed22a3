package bench.explain;

import bench.explain.graph.Endpoints;
import bench.explain.graph.EventGraph;
import bench.explain.graph.TracedMessage;
import bench.explain.graph.TracedOperation;
import bench.explain.graph.TracedTask;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import sim.event.Event;

/**
 * The events that a trace shows, whatever the diagnosis: the operations, uncaught exceptions, each message that a
 * fault hit, and the servers' messages from the first operation on.
 *
 * <p>The final phase asks every node the same, and shrinking does not reduce it. So it is shown only up to the checker's
 * evidence, and without the other requests that change nothing. Its first failed operation, and each type of server
 * message, appear all the same.
 */
final class RunOutline {
    static final Set<String> STORE_UPDATES = Set.of("write_ok", "cas_ok");

    private final EventGraph graph;
    private final Set<TracedMessage> shown = new HashSet<>();
    private final Set<TracedMessage> skipped = new HashSet<>();

    private RunOutline(EventGraph graph) {
        this.graph = graph;
    }

    /** @param marks messages are shown up to the last of these events, so that no repetition seems to stop before it */
    static List<Integer> of(EventGraph graph, List<TracedOperation> evidence, List<Integer> marks) {
        var outline = new RunOutline(graph);
        int end = outline.end(evidence);
        outline.addRequests(evidence, end);
        outline.addServerMessages(marks.stream().reduce(end, Math::max));
        return IntStream.range(0, graph.size())
                .filter(outline::includes)
                .boxed()
                .toList();
    }

    /** Returns the start of the final phase, or the end of the evidence if that is later. */
    private int end(List<TracedOperation> evidence) {
        int mainCount = graph.mainOperations().size();
        if (evidence.isEmpty() || mainCount == graph.operations().size()) {
            return graph.size();
        }
        return evidence.stream()
                .map(operation -> operation.completed().orElse(graph.size()))
                .reduce(graph.operations().get(mainCount).invoked(), Math::max);
    }

    private void addRequests(List<TracedOperation> evidence, int end) {
        graph.mainOperations().forEach(operation -> shown.addAll(operation.requests()));
        evidence.forEach(operation -> shown.addAll(operation.requests()));
        graph.operations().stream()
                .skip(graph.mainOperations().size())
                .filter(each -> !each.operation().isOk() && !each.requests().isEmpty())
                .findFirst()
                .ifPresent(failed -> shown.addAll(failed.requests()));
        graph.operations().forEach(operation -> skipped.addAll(operation.requests()));
        IntStream.range(0, end)
                .filter(this::isEffect)
                .boxed()
                .flatMap(id -> graph.taskOf(id).flatMap(TracedTask::origin).stream())
                .filter(skipped::contains)
                .forEach(shown::add);
        skipped.removeAll(shown);
    }

    private boolean isEffect(int id) {
        return switch (graph.event(id)) {
            case Event.Changed changed -> Endpoints.isNode(changed.node());
            case Event.Threw threw -> Endpoints.isNode(threw.node());
            case Event.Sent sent -> STORE_UPDATES.contains(sent.content().type());
            default -> false;
        };
    }

    private void addServerMessages(int end) {
        int start =
                graph.operations().isEmpty() ? 0 : graph.operations().getFirst().invoked();
        var types = new HashSet<String>();
        var firstSkipped = new HashMap<String, TracedMessage>();
        for (TracedMessage message : graph.messages()) {
            if (!message.isBetweenServers() || message.request().isPresent() || message.sent() < start) {
                continue;
            }
            boolean isForShownRequest = message.origin().filter(shown::contains).isPresent();
            if ((message.sent() < end || isForShownRequest)
                    && message.origin().filter(skipped::contains).isEmpty()) {
                shown.add(message);
                types.add(message.type());
            } else {
                firstSkipped.putIfAbsent(message.type(), message);
            }
        }
        firstSkipped.keySet().removeAll(types);
        for (TracedMessage message : firstSkipped.values()) {
            shown.add(message);
            message.origin().filter(skipped::contains).ifPresent(shown::add);
        }
    }

    private boolean includes(int id) {
        return switch (graph.event(id)) {
            case Event.Sent sent -> includes(graph.message(sent.message()));
            case Event.Threw _ ->
                graph.taskOf(id)
                        .filter(task -> Endpoints.isNode(task.node()))
                        .filter(task ->
                                task.message().flatMap(TracedMessage::rejection).isEmpty())
                        .isPresent();
            default -> false;
        };
    }

    private boolean includes(TracedMessage message) {
        return !message.faults().isEmpty() || shown.contains(message.request().orElse(message));
    }
}
