package bench.explain.graph;

import bench.history.Operation;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/** A client's operation, with the messages that carried it out. */
public final class TracedOperation {
    private final Operation<?> operation;
    private final String server;
    private final int invoked;
    final List<TracedMessage> requests = new ArrayList<>();
    Optional<Integer> completed = Optional.empty();

    TracedOperation(Operation<?> operation, String server, int invoked) {
        this.operation = operation;
        this.server = server;
        this.invoked = invoked;
    }

    /** Returns the operation as the history has it. */
    public Operation<?> operation() {
        return operation;
    }

    /** Returns the node that the client talks to. */
    public String server() {
        return server;
    }

    /** Returns the event that invoked it. */
    public int invoked() {
        return invoked;
    }

    /** Returns the event that completed it, or nothing if the run ended first. */
    public Optional<Integer> completed() {
        return completed;
    }

    /** Returns the client's requests. Most operations have one; a poll may be followed by a commit. */
    public List<TracedMessage> requests() {
        return Collections.unmodifiableList(requests);
    }

    /** Returns the first reply to the first request. */
    public Optional<TracedMessage> reply() {
        return requests.stream()
                .limit(1)
                .flatMap(request -> request.replies().stream())
                .findFirst();
    }
}
