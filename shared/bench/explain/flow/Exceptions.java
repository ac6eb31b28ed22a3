package bench.explain.flow;

import bench.explain.graph.FailedRun;
import bench.explain.graph.TracedMessage;
import bench.explain.graph.TracedTask;
import bench.trace.Event;
import java.util.Optional;
import node.RpcError;

/** An exception skips the rest of its task, so it may be why a value went no further. */
final class Exceptions {
    private Exceptions() {}

    /** Adds the first exception before event {@code end} that the idle run does not have too. */
    static void report(FailedRun run, int end, Facts facts) {
        var graph = run.graph();
        graph.idsOf(Event.Threw.class)
                .filter(id -> id < end && !run.isBackground(id))
                .filter(id -> !isRejection((Event.Threw) graph.event(id), graph.taskOf(id)))
                .findFirst()
                .ifPresent(id -> describe(run, id, facts));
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
            return;
        }
        String type = threw.type().replaceAll(".*[.$]", "");
        String place = run.graph()
                .placeOf(id)
                .map(line -> " at " + run.graph().phrase(line))
                .orElse("");
        facts.say("A task on " + threw.node() + " ended with an uncaught " + type + place)
                .show(id);
    }
}
