package bench.explain.waits;

import bench.explain.graph.Endpoints;
import bench.explain.graph.EventGraph;
import bench.explain.graph.FailedRun;
import bench.explain.graph.TracedMessage;
import bench.explain.graph.TracedOperation;
import bench.explain.graph.TracedTask;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import sim.event.Event;
import sim.fault.Cut;
import sim.fault.Effect;
import sim.fault.NodeChange;

/** The last seconds before a client's request failed, on the nodes that its server could reach. */
final class StuckPeriod {
    private final EventGraph graph;
    private final TracedOperation witness;
    private final int end;
    private final long startNanos;
    private final List<String> nodes;

    /** For each task that works for a client, that client's request. */
    private final Map<TracedTask, TracedMessage> clientRequests = new HashMap<>();

    private StuckPeriod(EventGraph graph, TracedOperation witness) {
        this.graph = graph;
        this.witness = witness;
        this.end = witness.completed().orElseThrow();
        this.startNanos = Stall.startNanos(witness.operation());
        this.nodes = reachableNodes();
        graph.tasks().forEach(task -> findClientRequest(task).ifPresent(request -> clientRequests.put(task, request)));
    }

    /** Returns nothing if the anomaly is not about a stall. */
    static Optional<StuckPeriod> of(FailedRun run) {
        return Stall.witness(run.anomaly(), run.graph().history())
                .flatMap(operation ->
                        run.graph().operationAt(operation.invocation().index()))
                .filter(operation -> operation.completed().isPresent()
                        && !operation.requests().isEmpty())
                .map(operation -> new StuckPeriod(run.graph(), operation));
    }

    EventGraph graph() {
        return graph;
    }

    TracedOperation witness() {
        return witness;
    }

    /** Returns the event at which the request failed. */
    int end() {
        return end;
    }

    boolean contains(int event) {
        return graph.nanos(event) >= startNanos && event < end;
    }

    /** Returns the nodes, beginning with the client's server. */
    List<String> nodes() {
        return nodes;
    }

    /** Whether one of the nodes sent a message to a server of its own accord, with no client waiting for the reply. */
    boolean isBackground(TracedMessage message) {
        return message.isBetweenServers()
                && !message.isReply()
                && nodes.contains(message.src())
                && clientRequest(message).isEmpty();
    }

    /** Whether a message is the failed request, or a request that was made on its behalf. */
    boolean isForWitness(TracedMessage message) {
        return clientRequest(message).filter(witness.requests()::contains).isPresent();
    }

    /** Whether the request's handler replied or gave up, even if that was too late for the client. */
    boolean hasHandlerFinished() {
        TracedMessage request = witness.requests().getLast();
        return !request.replies().isEmpty()
                || request.deliveries().stream()
                        .anyMatch(handler -> graph.exceptionOf(handler).isPresent());
    }

    /** Whether a task that worked for the request threw something else than an {@code RpcError}. */
    boolean hasHandlerCrashed() {
        return graph.tasks().stream()
                .filter(task -> witness.requests().contains(clientRequests.get(task)))
                .flatMap(task -> graph.exceptionOf(task).stream())
                .anyMatch(id -> graph.event(id) instanceof Event.Threw threw
                        && threw.errorCode().isEmpty());
    }

    private Optional<TracedMessage> clientRequest(TracedMessage message) {
        if (Endpoints.isClient(message.src())) {
            return Optional.of(message).filter(request -> !FailedRequests.SETUP.contains(request.type()));
        }
        return message.sender().filter(_ -> message.expectsReply()).map(clientRequests::get);
    }

    private Optional<TracedMessage> findClientRequest(TracedTask task) {
        return task.message()
                .flatMap(this::clientRequest)
                .or(() -> task.parent().map(clientRequests::get));
    }

    private List<String> reachableNodes() {
        var faults = new ArrayList<Effect>();
        for (int id = 0; id < end; id++) {
            if (graph.event(id) instanceof Event.Began began) {
                faults.add(began.act().effect());
            } else if (graph.event(id) instanceof Event.Over over
                    && !isRetirement(over.act().effect())) {
                faults.remove(over.act().effect());
            }
        }
        Stream<String> all = graph.tasks().stream()
                .map(TracedTask::node)
                .distinct()
                .filter(Endpoints::isNode)
                .sorted();
        return Stream.concat(Stream.of(witness.server()), all)
                .distinct()
                .filter(node -> faults.stream().noneMatch(fault -> takesOut(fault, node)))
                .toList();
    }

    private static boolean isRetirement(Effect effect) {
        return effect instanceof NodeChange change && change.kind() == NodeChange.Kind.RETIRE;
    }

    private boolean takesOut(Effect fault, String node) {
        return fault.crashes(node)
                || fault.equals(new Effect.Pause(node))
                || fault instanceof Cut cut && cut.separates(node, witness.server());
    }
}
