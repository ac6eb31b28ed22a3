package bench.explain.flow;

import bench.explain.finding.Facts;
import bench.explain.graph.EventGraph;
import bench.explain.graph.FailedRun;
import bench.explain.graph.Phrases;
import bench.explain.graph.TracedMessage;
import bench.explain.graph.TracedTask;
import bench.explain.graph.Words;
import bench.explain.why.Why;
import java.util.Optional;
import node.RpcError;
import sim.event.Event;

/** An exception skips the rest of its task, so it may be why a value went no further. */
final class Exceptions {
    private Exceptions() {}

    /**
     * Adds the first exception before event {@code end} that may matter. It does not if the idle run has it too, or if
     * its task began before event {@code start} and the same work was done again later, as with a heartbeat.
     */
    static void report(FailedRun run, int start, int end, Facts facts) {
        var graph = run.graph();
        graph.idsOf(Event.Threw.class)
                .filter(id -> id < end && !run.isBackground(id))
                .filter(id -> graph.taskOf(id).orElseThrow().start() > start || !runsAgain(graph, id))
                .filter(id -> !isRejection((Event.Threw) graph.event(id), graph.taskOf(id)))
                .findFirst()
                .ifPresent(id -> describe(run, id, facts));
    }

    /** Returns whether a later task of the same node ran the line that threw. */
    private static boolean runsAgain(EventGraph graph, int threw) {
        return graph.tasks().stream()
                .filter(task -> task.start() > threw && graph.endpointOf(threw).equals(Optional.of(task.node())))
                .flatMap(task -> graph.trace().linesRun(task.number()).stream())
                .anyMatch(line -> graph.placeOf(threw).equals(Optional.of(line)));
    }

    /** A handler rejects a request by throwing an {@link RpcError}, which the sender receives. */
    private static boolean isRejection(Event.Threw threw, Optional<TracedTask> task) {
        return threw.errorCode().isPresent()
                && !isUnhandled(threw)
                && task.flatMap(TracedTask::message)
                        .filter(TracedMessage::expectsReply)
                        .isPresent();
    }

    private static boolean isUnhandled(Event.Threw threw) {
        return threw.errorCode().equals(Optional.of(RpcError.NOT_SUPPORTED))
                && threw.frames().isEmpty();
    }

    private static void describe(FailedRun run, int id, Facts facts) {
        var threw = (Event.Threw) run.graph().event(id);
        Optional<TracedMessage> message = run.graph().taskOf(id).flatMap(TracedTask::message);
        if (isUnhandled(threw) && message.isPresent()) {
            facts.say(threw.node() + " has no handler for "
                    + Words.quote(message.get().type()));
        } else {
            String type = Phrases.exception(threw);
            facts.say("A task on " + threw.node() + " ended with an uncaught " + type
                    + run.graph().where(id));
            facts.show(id);
            if (!facts.hasDetails()) {
                new Why(run.graph(), facts).threw(id);
            }
        }
    }
}
