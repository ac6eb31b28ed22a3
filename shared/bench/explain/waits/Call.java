package bench.explain.waits;

import bench.explain.graph.EventGraph;
import bench.explain.graph.TracedMessage;
import bench.explain.graph.TracedTask;
import java.util.Optional;

/**
 * A request, seen by its sender.
 *
 * @param deadline the event at which the sender stopped waiting; later events do not count
 */
record Call(TracedMessage request, int deadline) {
    /** Returns the last request that a task caused, if it failed. For a process, any request that failed counts. */
    static Optional<Call> lastFailed(EventGraph graph, TracedTask task, int before) {
        return graph.messages().reversed().stream()
                .filter(message -> message.sent() > task.start() && message.sent() < before)
                .filter(message -> message.expectsReply() && graph.isSentFor(message, task))
                .filter(message -> message.sender().isPresent() || new Call(message, graph.size()).failed())
                .findFirst()
                .map(request -> new Call(request, before))
                .filter(Call::failed);
    }

    /** Returns the receiver's task for the request, if it started in time. */
    Optional<TracedTask> handler() {
        return request.deliveries().stream()
                .filter(task -> task.start() < deadline)
                .findFirst();
    }

    /** Returns the first reply, if it was sent in time. */
    Optional<TracedMessage> reply() {
        return request.replies().stream().findFirst().filter(reply -> reply.sent() < deadline);
    }

    Optional<TracedMessage> arrivedReply() {
        return request.replies().stream()
                .filter(reply -> reply.arrivesBefore(deadline))
                .findFirst();
    }

    /** Returns whether the sender got an error or no reply. */
    boolean failed() {
        return arrivedReply().map(TracedMessage::isError).orElse(true);
    }
}
