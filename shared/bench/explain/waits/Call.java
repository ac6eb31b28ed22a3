package bench.explain.waits;

import bench.explain.graph.TracedMessage;
import bench.explain.graph.TracedTask;
import java.util.Optional;

/**
 * A request, seen by its sender.
 *
 * @param deadline the event at which the sender stopped waiting; later events do not count
 */
record Call(TracedMessage request, int deadline) {
    /** Returns the receiver's task for the request, if it started in time. */
    Optional<TracedTask> handler() {
        return request.deliveries().stream().filter(this::startedInTime).findFirst();
    }

    /** Returns the first reply, if it was sent in time. */
    Optional<TracedMessage> reply() {
        return request.replies().stream().findFirst().filter(reply -> reply.sent() < deadline);
    }

    Optional<TracedMessage> arrivedReply() {
        return request.replies().stream()
                .filter(reply -> reply.deliveries().stream().anyMatch(this::startedInTime))
                .findFirst();
    }

    /** Returns whether the sender got an error or no reply. */
    boolean failed() {
        return arrivedReply().map(TracedMessage::isError).orElse(true);
    }

    private boolean startedInTime(TracedTask task) {
        return task.start() < deadline;
    }
}
