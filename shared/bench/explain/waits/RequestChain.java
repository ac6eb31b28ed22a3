package bench.explain.waits;

import static bench.explain.waits.Facts.content;
import static bench.explain.waits.Facts.name;
import static bench.explain.waits.Facts.quote;
import static bench.explain.waits.Facts.type;

import bench.explain.finding.Cause;
import bench.explain.graph.Endpoints;
import bench.explain.graph.EventGraph;
import bench.explain.graph.FaultPhrases;
import bench.explain.graph.Phrases;
import bench.explain.graph.TracedMessage;
import bench.explain.graph.TracedTask;
import bench.trace.Event;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Follows a failed request to where its chain ends: from the request to its handler, from the handler to what it waited
 * for, and on to that request's handler. The chain ends at a dropped or late message, a crash, an exception, a line
 * that rejects the request, a wait that nothing ends, or a task that it has already visited.
 */
final class RequestChain {
    /** A handler that sends the same type to the same endpoint this often is in a loop. */
    private static final int MIN_REPEATS = 3;

    /** The kernel drops the reply of a handler that takes longer. */
    private static final long REPLY_DEADLINE_NANOS = 4_900_000_000L;

    private static final int MAX_INPUTS = 2;

    /** The queue of a lock can hold thousands of tasks. */
    private static final int MAX_TASKS = 20;

    private final EventGraph graph;
    private final Facts facts;
    private final Tasks tasks;
    private final ProcessView processes;
    private final Set<TracedTask> visited = new HashSet<>();

    /** All waits of the chain so far were open between these two events, unless the first is the later one. */
    private int allWaitFrom;

    private int allWaitUntil = Integer.MAX_VALUE;

    RequestChain(EventGraph graph, Facts facts) {
        this.graph = graph;
        this.facts = facts;
        this.tasks = new Tasks(graph);
        this.processes = new ProcessView(graph, facts);
    }

    void follow(Call call) {
        Optional<TracedTask> handler = call.handler();
        Optional<TracedMessage> reply = call.reply();
        if (handler.isEmpty()) {
            undelivered(call.request(), call.deadline());
        } else if (reply.isEmpty()) {
            unanswered(call, handler.get());
        } else if (call.arrivedReply().isEmpty()) {
            undelivered(reply.get(), call.deadline());
        } else if (reply.get().isError()) {
            rejected(call, reply.get().sender().orElse(handler.get()), reply.get());
        } else {
            replied(reply.get(), reply.get().src() + " replied to " + name(call.request()) + " with ");
        }
        facts.show(call.request().sent());
    }

    /** Ends the chain at a message, and suspects the code that computed it. */
    void replied(TracedMessage message, String introduction) {
        facts.add(message.sent(), introduction + content(message) + facts.at(message.sent()));
        message.sender().ifPresent(task -> suspectInputs(task, message.sent()));
    }

    private void undelivered(TracedMessage message, int deadline) {
        String subject = name(message) + " to " + message.dest();
        if (message.drop().isPresent()) {
            String reason = FaultPhrases.dropClause(message.drop().get().fault());
            facts.add(message.sent(), subject + " never arrived: " + reason);
            if (message.isBetweenServers() && !graph.trace().isFromWire()) {
                facts.conclude(Optional.of(Cause.DEPENDS_ON_A_PEER));
            }
        } else {
            String waited = facts.time(message.sent(), deadline);
            facts.add(message.sent(), subject + " was still undelivered after " + waited + transit(message));
        }
    }

    private String transit(TracedMessage message) {
        return message.deliveries().stream()
                .findFirst()
                .map(task -> "; it took " + facts.time(message.sent(), task.start()))
                .orElse("");
    }

    private void unanswered(Call call, TracedTask handler) {
        String silence = handler.node() + " did not reply to " + name(call.request());
        Optional<Integer> crash = tasks.crash(handler, call.deadline());
        int last = handler.events().getLast();
        if (Endpoints.isService(handler.node())) {
            facts.add(call.request().sent(), silence + " because it does not support that type");
        } else if (crash.isPresent()) {
            facts.add(crash.get(), handler.node() + " crashed before it replied to " + name(call.request()));
        } else if (graph.trace().isFromWire()) {
            visited.add(handler);
            processes.unanswered(call, handler).filter(this::isUnvisited).ifPresent(this::follow);
        } else if (tasks.exception(handler).filter(id -> id < call.deadline()).isPresent() && isQuick(handler)) {
            threw(tasks.exception(handler).orElseThrow());
        } else if (Wait.of(graph, handler, call.deadline()).isEmpty() || last < call.deadline() && isQuick(handler)) {
            facts.add(last, silence + ": its handler ended without a reply" + facts.at(last));
            suspectInputs(handler, last);
        } else {
            waited(handler, call.deadline(), silence + " in time: its handler");
        }
    }

    private boolean isUnvisited(Call call) {
        return visited.size() < MAX_TASKS
                && call.handler().filter(visited::contains).isEmpty();
    }

    private boolean isQuick(TracedTask task) {
        return task.hasEnded()
                && graph.nanos(task.events().getLast()) - graph.nanos(task.start()) < REPLY_DEADLINE_NANOS;
    }

    /** Says where a task spent its time until {@code deadline}. */
    private void waited(TracedTask task, int deadline, String subject) {
        List<Wait> waits = Wait.of(graph, task, deadline);
        if (visited.contains(task)) {
            if (allWaitFrom < allWaitUntil) {
                facts.add(task.start(), "That is a deadlock: these tasks wait for each other");
                facts.conclude(Optional.of(Cause.ENDLESS_WAIT));
            }
            return;
        }
        if (visited.size() >= MAX_TASKS) {
            return;
        }
        visited.add(task);
        Wait longest = waits.stream()
                .max(Comparator.comparingLong(wait -> wait.nanos(graph)))
                .orElseThrow();
        long total = waits.stream().mapToLong(wait -> wait.nanos(graph)).sum();
        List<Call> repeated = longest.nanos(graph) > total / 2 ? List.of() : mostRepeated(waits);
        allWaitFrom = repeated.isEmpty() ? Math.max(allWaitFrom, longest.start()) : Integer.MAX_VALUE;
        allWaitUntil = Math.min(allWaitUntil, longest.end());
        String waited = subject + " waited " + facts.time(longest.start(), longest.end());
        if (!repeated.isEmpty()) {
            repeated(repeated, deadline, subject);
        } else if (longest.call().isPresent()) {
            TracedMessage request = longest.call().get().request();
            facts.add(
                    request.sent(),
                    waited + " for " + request.dest() + " to reply to " + type(request) + facts.at(request.sent()));
            follow(longest.call().get());
        } else {
            blocked(task, longest, waited);
        }
        suspectInputs(task, deadline);
    }

    /** Returns the requests of one step of a loop: the last step that failed repeatedly, or else the last step. */
    private static List<Call> mostRepeated(List<Wait> waits) {
        return waits.stream()
                .flatMap(wait -> wait.call().stream())
                .collect(Collectors.groupingBy(
                        call -> List.of(call.request().dest(), call.request().type()),
                        LinkedHashMap::new,
                        Collectors.toList()))
                .values()
                .stream()
                .filter(calls -> calls.size() >= MIN_REPEATS)
                .max(Comparator.comparing(RequestChain::failRepeatedly)
                        .thenComparingInt(calls -> calls.getFirst().request().sent()))
                .orElse(List.of());
    }

    private static boolean failRepeatedly(List<Call> calls) {
        return calls.stream().filter(Call::failed).count() > 1;
    }

    private void repeated(List<Call> calls, int deadline, String subject) {
        List<Call> finished =
                calls.stream().filter(call -> call.deadline() < deadline).toList();
        List<Call> failed = finished.stream().filter(Call::failed).toList();
        Call last = failed.isEmpty() ? finished.getLast() : failed.getLast();
        TracedMessage request = last.request();
        facts.add(
                request.sent(),
                subject + " sent " + type(request) + " to " + request.dest() + " " + calls.size() + " times"
                        + facts.at(request.sent()) + (failed.isEmpty() ? "" : ", and " + failed.size() + " failed"));
        if (failed.size() == finished.size()) {
            facts.conclude(Optional.of(Cause.ENDLESS_WAIT));
        }
        follow(last);
    }

    /** Explains a wait for a timer, a lock, a condition or another promise. */
    private void blocked(TracedTask task, Wait wait, String waited) {
        String at = facts.at(wait.start());
        Optional<TracedTask> other = wait.wokenBy().or(() -> tasks.waitingChild(task, wait.end()));
        if (other.isEmpty()) {
            facts.add(wait.start(), waited + at + ", and nothing ended that wait in the rest of the run");
            facts.conclude(Optional.of(Cause.ENDLESS_WAIT));
            other = tasks.predecessor(task, wait);
        } else if (wait.wokenBy().isEmpty()) {
            facts.add(wait.start(), waited + at + " while a task that it had started was unfinished");
        } else {
            boolean isOwnTimer = other.get().setBy().equals(Optional.of(task))
                    && Wait.of(graph, other.get(), graph.size()).isEmpty();
            facts.add(wait.start(), waited + " for " + (isOwnTimer ? "a timer" : name(other.get())) + at);
        }
        if (other.isEmpty()) {
            return;
        }
        Optional<Integer> exception = tasks.exception(other.get()).filter(id -> id < wait.end());
        if (exception.isPresent()) {
            threw(exception.get());
        } else if (!Wait.of(graph, other.get(), wait.end()).isEmpty()) {
            waited(other.get(), wait.end(), "Meanwhile, " + name(other.get()));
        }
    }

    private void rejected(Call call, TracedTask handler, TracedMessage error) {
        Optional<Integer> exception = tasks.exception(handler);
        String rejection = handler.node() + " replied to " + name(call.request()) + " with ";
        if (exception.isPresent()
                && ((Event.Threw) graph.event(exception.get())).errorCode().isEmpty()) {
            threw(exception.get());
            return;
        }
        if (Endpoints.isService(handler.node())) {
            String request = call.request().src() + "'s " + content(call.request());
            facts.add(call.request().sent(), handler.node() + " rejected " + request + " with " + content(error));
            return;
        }
        Optional<Call> failed = graph.trace().isFromWire()
                ? processes.failedBefore(handler, error)
                : tasks.lastCall(handler, error.sent()).filter(Call::failed);
        if (failed.isPresent()) {
            TracedMessage request = failed.get().request();
            facts.add(
                    error.sent(),
                    rejection + "error " + error.body().path("code") + facts.at(error.sent()) + " after its "
                            + type(request) + " to " + request.dest() + " had failed");
            follow(failed.get());
        } else {
            facts.add(error.sent(), rejection + content(error) + facts.at(error.sent()));
            tasks.inputs(handler, error.sent()).stream().findFirst().ifPresent(this::read);
        }
        suspectInputs(handler, error.sent());
    }

    /** Names the last change to the state that a handler read, and the failure of the task that made it. */
    private void read(int input) {
        String change = quote(Phrases.change((Event.Changed) graph.event(input)));
        facts.add(input, "The last change to the state that the handler read was `" + change + "`" + facts.at(input));
        graph.taskOf(input).flatMap(tasks::exception).ifPresent(facts::show);
    }

    /** Ends the chain at an exception. */
    void threw(int event) {
        var exception = (Event.Threw) graph.event(event);
        TracedTask task = graph.taskOf(event).orElseThrow();
        String message = quote(exception.message());
        if (exception.isStop()) {
            String work = task.message()
                    .map(request -> "While handling " + name(request))
                    .orElse("In a background task");
            facts.add(event, work + facts.at(event) + ", " + task.node() + " " + message);
        } else {
            String type = exception
                    .errorCode()
                    .map(code -> "error " + code)
                    .orElse(exception.type().replaceAll(".*[.$]", ""));
            facts.add(
                    event, name(task) + " threw " + type + facts.at(event) + (message.isEmpty() ? "" : ": " + message));
            facts.conclude(Optional.of(Cause.UNCAUGHT_EXCEPTION));
        }
        facts.suspect(exception.frames().stream().limit(MAX_INPUTS).toList());
        task.lastPlace().map(List::of).ifPresent(facts::suspect);
        tasks.lastCall(task, event).ifPresent(call -> facts.show(call.request().sent()));
        suspectInputs(task, event);
        task.message().ifPresent(request -> facts.show(request.sent()));
    }

    /** Suspects the lines that last wrote what a task read or awaited, and then the task's own lines. */
    private void suspectInputs(TracedTask task, int before) {
        tasks.inputs(task, before).stream().limit(MAX_INPUTS).forEach(facts::show);
        Wait.of(graph, task, before).stream()
                .flatMap(wait -> wait.wokenBy().flatMap(TracedTask::message).stream())
                .filter(TracedMessage::isBetweenNodes)
                .limit(1)
                .forEach(input -> facts.show(input.sent()));
        facts.suspect(tasks.linesBackwards(task));
    }
}
