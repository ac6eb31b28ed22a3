package bench.explain.graph;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import sim.event.Event;
import tools.jackson.databind.JsonNode;

/**
 * Works out for which request a process sent a message, where the messages leave little doubt: it forwards that
 * request, or the node had no other request to reply to and never sends such a message unasked.
 */
final class Attribution {
    private static final long ABANDONED_AFTER_NANOS = 5_000_000_000L;

    private record Kind(String src, String type, JsonNode key) {
        Kind(TracedMessage message) {
            this(message.src(), message.type(), message.body().path("key"));
        }
    }

    private final Map<TracedMessage, TracedTask> forwarders = new HashMap<>();
    private final Map<TracedMessage, TracedTask> soleHandlers = new HashMap<>();
    private final Set<Kind> background = new HashSet<>();

    Attribution(EventGraph graph) {
        Map<String, List<TracedTask>> openByNode = new HashMap<>();
        for (int id = 0; id < graph.size(); id++) {
            TracedMessage message = graph.messageOf(id).orElse(null);
            if (graph.event(id) instanceof Event.Received received && message.expectsReply()) {
                openByNode
                        .computeIfAbsent(received.node(), _ -> new ArrayList<>())
                        .add(graph.taskOf(id).orElseThrow());
            } else if (graph.event(id) instanceof Event.Sent && message.expectsReply()) {
                List<TracedTask> open = openByNode.computeIfAbsent(message.src(), _ -> new ArrayList<>());
                open.removeIf(task -> isDone(graph, task, message.sent()));
                attribute(message, open);
            }
        }
    }

    Optional<TracedTask> handlerOf(TracedMessage sent) {
        TracedTask sole = background.contains(new Kind(sent)) ? null : soleHandlers.get(sent);
        return Optional.ofNullable(forwarders.getOrDefault(sent, sole));
    }

    private void attribute(TracedMessage sent, List<TracedTask> open) {
        List<TracedTask> alike = open.stream()
                .filter(task -> task.message().orElseThrow().text().equals(sent.text()))
                .toList();
        if (alike.size() == 1 && sent.isBetweenNodes()) {
            forwarders.put(sent, alike.getFirst());
        } else if (open.size() == 1) {
            soleHandlers.put(sent, open.getFirst());
        } else if (open.isEmpty()) {
            background.add(new Kind(sent));
        }
    }

    private static boolean isDone(EventGraph graph, TracedTask task, int now) {
        List<TracedMessage> replies = task.message().orElseThrow().replies();
        return replies.isEmpty()
                ? graph.nanos(now) - graph.nanos(task.start()) > ABANDONED_AFTER_NANOS
                : replies.getFirst().sent() < now;
    }
}
