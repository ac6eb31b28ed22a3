package bench.explain.waits;

import static bench.explain.waits.Facts.name;

import bench.explain.finding.Finding;
import bench.explain.graph.Endpoints;
import bench.explain.graph.EventGraph;
import bench.explain.graph.FailedRun;
import bench.explain.graph.TracedMessage;
import bench.explain.graph.TracedOperation;
import bench.explain.graph.TracedTask;
import bench.run.Liveness;
import bench.run.Outcome;
import bench.run.Symptom;
import bench.trace.Event;
import bench.trace.Undisturbed;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Explains failures in which a request got no reply, an error, or a reply that breaks the protocol, or in which a node
 * threw. This class finds the request or event that the anomaly is about, and {@link RequestChain} follows it.
 */
public final class FailedRequests {
    private final FailedRun run;
    private final EventGraph graph;
    private final Facts facts;
    private final RequestChain chain;

    private FailedRequests(FailedRun run) {
        this.run = run;
        this.graph = run.graph();
        this.facts = new Facts(graph);
        this.chain = new RequestChain(graph, facts);
    }

    /** Returns nothing if the anomaly is of another kind, or if the run does not show what it is about. */
    public static Optional<Finding> analyse(FailedRun run) {
        return new FailedRequests(run).analyse();
    }

    private Optional<Finding> analyse() {
        return switch (run.anomaly().type()) {
            case "unavailable" -> failedOperation(operation -> true);
            case "never ok" -> failedOperation(this::isOfTheKindThatNeverSucceeds);
            case "never-read" -> failedOperation(this::isReadAfterTheEvidence);
            case "unanswered", "mostly unanswered", Liveness.UNRESPONSIVE, "false error" ->
                failedOperation(run.evidence()::contains);
            case "malformed answer" -> run.evidence().stream().findFirst().flatMap(this::follow);
            case "exception" -> exception(threw -> threw.errorCode().isEmpty(), List::getFirst);
            case Outcome.NODE_FAILURE -> nodeFailure();
            case "second answer" ->
                offending(
                        reply -> isToClient(reply) && isSecondReply(reply),
                        reply -> " replied to " + name(reply.request().orElseThrow()) + " a second time, with ");
            case "stray answer" ->
                offending(
                        reply -> isToClient(reply) && reply.isReply() && isNeverAsked(reply),
                        reply -> " replied to request " + reply.body().get("in_reply_to") + ", which " + reply.dest()
                                + " never sent, with ");
            case "stray message" ->
                offending(
                        message -> isToClient(message) && !message.isReply(),
                        message -> " sent " + message.dest() + " a message without \"in_reply_to\": ");
            case "unknown request" ->
                offending(
                        request -> Endpoints.isService(request.dest()) && isIgnored(request),
                        request -> " sent " + request.dest() + " a request that it does not support: ");
            case "late answer" -> failedOperation(this::hasLateReply);
            default -> Optional.empty();
        };
    }

    /** Prefers an operation that no fault touched, because an operation that a fault hits may be right to fail. */
    private Optional<Finding> failedOperation(Predicate<TracedOperation> isRelevant) {
        Set<Integer> undisturbed = Undisturbed.in(graph.trace().events());
        return graph.operations().stream()
                .filter(operation ->
                        !operation.operation().isOk() && !operation.requests().isEmpty())
                .filter(operation ->
                        operation.completed().isPresent() || graph.trace().isComplete())
                .filter(isRelevant)
                .min(Comparator.comparing(operation ->
                        !undisturbed.contains(operation.operation().invocation().index())))
                .flatMap(this::follow);
    }

    private Optional<Finding> follow(TracedOperation operation) {
        int deadline = operation.completed().orElse(graph.size());
        return operation.requests().reversed().stream().findFirst().flatMap(last -> follow(new Call(last, deadline)));
    }

    private Optional<Finding> follow(Call call) {
        chain.follow(call);
        return facts.finding();
    }

    private Optional<Finding> nodeFailure() {
        if (Symptom.of(run.anomaly()).orElse(null) instanceof Symptom.ProcessEnded(String node)) {
            if (graph.trace().isComplete()) {
                new ProcessView(graph, facts).lastMessage(node);
            }
            return facts.finding();
        }
        Set<String> endpoints = graph.tasks().stream().map(TracedTask::node).collect(Collectors.toSet());
        Optional<Finding> misaddressed = offending(
                message -> !Endpoints.isClient(message.src()) && isToNobody(message, endpoints),
                message -> " sent a message to " + Facts.quote(message.dest()) + ", which does not exist: ");
        return misaddressed
                .or(() -> exception(this::endedTheRun, List::getLast))
                .or(this::failedSetup);
    }

    private boolean isToNobody(TracedMessage message, Set<String> endpoints) {
        String dest = message.dest();
        return !endpoints.contains(dest)
                && !Endpoints.isService(dest)
                && graph.messages().stream()
                        .noneMatch(other -> other.src().equals(dest)
                                || other.dest().equals(dest) && Endpoints.isClient(other.src()));
    }

    /** An error that the kernel does not handle ends the run at once. */
    private boolean endedTheRun(Event.Threw threw) {
        return threw.errorCode().isEmpty()
                && threw.timeNanos() == graph.event(graph.size() - 1).timeNanos();
    }

    /** Follows an {@code init} or {@code topology} request that failed. */
    private Optional<Finding> failedSetup() {
        return graph.messages().stream()
                .filter(request ->
                        Endpoints.isClient(request.src()) && request.operation().isEmpty())
                .map(request -> new Call(request, graph.size()))
                .filter(call -> call.handler().isPresent() && call.failed())
                .findFirst()
                .flatMap(this::follow);
    }

    private Optional<Finding> exception(Predicate<Event.Threw> isRelevant, Function<List<Integer>, Integer> choice) {
        List<Integer> events = graph.idsOf(Event.Threw.class)
                .filter(id -> isRelevant.test((Event.Threw) graph.event(id)))
                .boxed()
                .toList();
        if (events.isEmpty()) {
            return Optional.empty();
        }
        chain.threw(choice.apply(events));
        return facts.finding();
    }

    /** Explains the first message that breaks a rule of the protocol. {@code verb} says what its sender did. */
    private Optional<Finding> offending(Predicate<TracedMessage> breaksRule, Function<TracedMessage, String> verb) {
        return graph.messages().stream().filter(breaksRule).findFirst().flatMap(message -> {
            chain.replied(message, message.src() + verb.apply(message));
            message.request().ifPresent(request -> facts.show(request.sent()));
            return facts.finding();
        });
    }

    private boolean isOfTheKindThatNeverSucceeds(TracedOperation operation) {
        return Symptom.of(run.anomaly()).orElse(null) instanceof Symptom.NeverOk kind
                && operation.operation().invocation().f().equals(kind.operation());
    }

    private boolean isReadAfterTheEvidence(TracedOperation operation) {
        return operation.operation().invocation().f().equals("read")
                && run.evidence().stream().allMatch(earlier -> earlier.invoked() < operation.invoked());
    }

    private boolean hasLateReply(TracedOperation operation) {
        int deadline = operation.completed().orElse(graph.size());
        return operation.reply().filter(reply -> reply.sent() > deadline).isPresent();
    }

    private boolean isNeverAsked(TracedMessage reply) {
        return reply.request().isEmpty()
                && graph.messages().stream()
                        .filter(request -> request.src().equals(reply.dest()))
                        .noneMatch(request -> request.body()
                                .path("msg_id")
                                .equals(reply.body().get("in_reply_to")));
    }

    private static boolean isToClient(TracedMessage message) {
        return Endpoints.isClient(message.dest());
    }

    private static boolean isSecondReply(TracedMessage reply) {
        return reply.request()
                .filter(request -> request.replies().getFirst() != reply)
                .isPresent();
    }

    private static boolean isIgnored(TracedMessage request) {
        return !request.deliveries().isEmpty()
                && request.deliveries().getFirst().sent().isEmpty();
    }
}
