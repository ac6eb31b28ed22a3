package bench.explain.waits;

import static bench.explain.waits.Facts.content;
import static bench.explain.waits.Facts.name;

import bench.explain.finding.Cause;
import bench.explain.graph.EventGraph;
import bench.explain.graph.FaultPhrases;
import bench.explain.graph.Phrases;
import bench.explain.graph.TracedMessage;
import bench.explain.graph.TracedTask;
import bench.trace.Event;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Follows a failed request to its handler, from there to what the handler waited for, and so on. The chain ends at an
 * undelivered message, a crash, an exception, a line that replies or fails to, or a wait that nothing ends.
 */
final class RequestChain {
    private static final int MAX_INPUTS = 2;
    private static final int MIN_RETRIES = 3;

    /** The queue of a lock can hold thousands of tasks. */
    private static final int MAX_WAITS = 20;

    /** The kernel drops the reply of a handler that takes longer. */
    private static final long REPLY_DEADLINE_NANOS = 4_900_000_000L;

    private final EventGraph graph;
    private final Facts facts;
    private final Tasks tasks;
    private final Set<Integer> waitStarts = new HashSet<>();

    RequestChain(EventGraph graph, Facts facts) {
        this.graph = graph;
        this.facts = facts;
        this.tasks = new Tasks(graph);
    }

    void follow(Call call) {
        if (call.handler().isEmpty()) {
            undelivered(call.request(), call.deadline());
        } else if (call.reply().isEmpty()) {
            unanswered(call, call.handler().orElseThrow());
        } else if (call.arrivedReply().isEmpty()) {
            undelivered(call.reply().orElseThrow(), call.deadline());
        } else {
            replied(call, call.arrivedReply().orElseThrow());
        }
        facts.show(call.request().sent());
    }

    private void undelivered(TracedMessage message, int deadline) {
        String fate = message.drop()
                .map(drop -> " never arrived: " + FaultPhrases.dropClause(drop.fault()))
                .orElse(" had not arrived after " + Phrases.time(nanos(message.sent(), deadline)));
        facts.add(message.sent(), name(message) + " to " + message.dest(), fate);
        boolean isCutOff = message.isBetweenServers() && message.drop().isPresent();
        if (isCutOff && !graph.trace().isFromWire()) {
            facts.conclude(Cause.DEPENDS_ON_A_PEER);
        }
    }

    private void replied(Call call, TracedMessage reply) {
        TracedTask handler = reply.sender().or(call::handler).orElseThrow();
        Optional<Integer> exception =
                tasks.unintendedExceptions().filter(handler.events()::contains).findFirst();
        if (exception.isPresent()) {
            threw(exception.get());
        } else {
            String fact = reply.src() + " replied to " + name(call.request()) + " with " + content(reply);
            facts.add(reply.sent(), fact, "");
            tasks.failedCall(handler, reply.sent()).filter(_ -> reply.isError()).ifPresent(this::follow);
            suspectInputs(handler, reply.sent());
        }
    }

    private void unanswered(Call call, TracedTask handler) {
        String silence = handler.node() + " did not reply to " + name(call.request());
        int last = handler.events().getLast();
        boolean hasEnded = handler.hasEnded() && last < call.deadline();
        Optional<Integer> crash = tasks.crash(handler, hasEnded ? last : call.deadline());
        Optional<Integer> exception = tasks.exception(handler, call.deadline());
        if (crash.isPresent()) {
            facts.add(crash.get(), silence + " before it crashed", "");
        } else if (graph.trace().isFromWire()) {
            facts.add(handler.start(), silence, call.request().replies().isEmpty() ? "" : " in time");
            tasks.failedCall(handler, call.deadline()).ifPresent(this::follow);
        } else if (!Wait.of(graph, handler, call.deadline()).isEmpty()
                && !(hasEnded && nanos(handler.start(), last) < REPLY_DEADLINE_NANOS)) {
            waited(handler, call.deadline(), silence + " in time: its handler");
        } else if (exception.isPresent()) {
            threw(exception.get());
        } else {
            facts.add(last, silence + ": its handler ended without a reply", "");
            suspectInputs(handler, last);
        }
    }

    /** Says where a task spent its time until {@code deadline}: in one long wait, or in requests that failed. */
    private void waited(TracedTask task, int deadline, String subject) {
        List<Wait> waits = Wait.of(graph, task, deadline);
        if (waits.isEmpty() || waitStarts.size() >= MAX_WAITS) {
            return;
        }
        Wait longest = Collections.max(waits, Comparator.comparingLong(wait -> nanos(wait.start(), wait.end())));
        long nanos = nanos(longest.start(), longest.end());
        List<Call> failed = waits.stream()
                .flatMap(wait -> wait.call().stream())
                .filter(call -> call.deadline() < deadline && call.failed())
                .toList();
        if (waitStarts.contains(longest.start()) && Collections.max(waitStarts) < longest.end()) {
            facts.add(task.start(), "That is a deadlock: these tasks wait for each other", "");
            facts.conclude(Cause.ENDLESS_WAIT);
        } else if (failed.size() >= MIN_RETRIES && 2 * nanos < nanos(task.start(), deadline)) {
            String fact = subject + " made " + failed.size() + " requests that failed, the last";
            waitStarts.add(failed.getLast().request().sent());
            facts.add(failed.getLast().request().sent(), fact, "");
            facts.conclude(Cause.ENDLESS_WAIT);
            follow(failed.getLast());
        } else {
            waitStarts.add(longest.start());
            String count = waits.size() == 1 ? "" : waits.size() + " times, the longest ";
            followWait(task, longest, subject + " waited " + count + Phrases.time(nanos));
        }
        suspectInputs(task, deadline);
    }

    private void followWait(TracedTask task, Wait wait, String waited) {
        if (wait.call().isPresent()) {
            TracedMessage request = wait.call().get().request();
            facts.add(request.sent(), waited + " for " + request.dest(), "");
            follow(wait.call().get());
            return;
        }
        facts.add(wait.start(), waited, wait.wokenBy().isEmpty() ? ", and nothing ended that wait in this run" : "");
        Optional<TracedTask> other = wait.wokenBy().or(() -> tasks.blocker(task, wait));
        Optional<Integer> exception = other.flatMap(blocker -> tasks.exception(blocker, wait.end()));
        if (other.isEmpty()) {
            facts.conclude(Cause.ENDLESS_WAIT);
        } else if (exception.isPresent()) {
            threw(exception.get());
        } else {
            waited(other.get(), wait.end(), "Meanwhile, " + name(other.get()));
        }
    }

    /** Ends the chain at an exception. */
    void threw(int event) {
        var exception = (Event.Threw) graph.event(event);
        TracedTask task = graph.taskOf(event).orElseThrow();
        String message = Facts.quote(exception.message());
        if (exception.isStop()) {
            facts.add(event, "In " + name(task), ", " + task.node() + " " + message);
        } else {
            String type = exception.type().replaceAll(".*[.$]", "");
            facts.add(event, name(task) + " threw " + type, message.isEmpty() ? "" : ": " + message);
            facts.conclude(Cause.UNCAUGHT_EXCEPTION);
        }
        facts.suspect(exception.frames().stream().limit(MAX_INPUTS).toList());
        suspectInputs(task, event);
        task.message().ifPresent(request -> facts.show(request.sent()));
    }

    /** Suspects the lines that last wrote what a task read, and then the task's own lines. */
    void suspectInputs(TracedTask task, int before) {
        tasks.inputs(task, before).limit(MAX_INPUTS).forEach(facts::show);
        facts.suspect(graph.trace().linesRun(task.number()).reversed());
    }

    /** Returns the time between two events. The second may be the end of the graph. */
    private long nanos(int from, int to) {
        return graph.nanos(Math.min(to, graph.size() - 1)) - graph.nanos(from);
    }
}
