package node;

import java.util.HashSet;
import java.util.Optional;
import tools.jackson.core.JacksonException;

/** Tells the node's log and its driver what has gone wrong. */
final class FailureReports {
    private final NodeContext context;
    private boolean hasAdvisedOnNull;

    FailureReports(NodeContext context) {
        this.context = context;
    }

    /** Logs the stack trace of an exception that ended a task. The simulator ends its run if an assertion failed. */
    void reportBug(Throwable bug) {
        context.driver().threw(bug);
        var trace = new StringBuilder();
        var seen = new HashSet<Throwable>(); // Causes can form a cycle.
        for (Throwable cause = bug; cause != null && !seen.contains(cause); cause = cause.getCause()) {
            seen.add(cause);
            trace.append(cause == bug ? "" : "\ncaused by ").append(cause);
            for (StackTraceElement frame : cause.getStackTrace()) {
                trace.append("\n    at ").append(frame);
            }
        }
        context.driver().log(trace.toString());
    }

    /** Returns a clause that says why a message does not fit its record. For the first null, it logs the remedy. */
    String reportMisfit(JacksonException misfit) {
        Optional<NullComponent> component = NullComponent.of(misfit);
        if (component.isEmpty()) {
            return Misfit.tell(misfit);
        }
        if (!hasAdvisedOnNull) {
            hasAdvisedOnNull = true;
            context.driver().log(component.get().advice());
        }
        return component.get().summary();
    }

    /** A message without a usable {@code msg_id} cannot be replied to, so its error goes to the log. */
    void reportUnsentReply(Message message, Record reply) {
        if (message.body().hasNonNull("msg_id")) {
            context.driver()
                    .log("cannot reply to " + message.src() + " because its msg_id is not a 64-bit integer: "
                            + message.body().get("msg_id"));
        } else if (reply instanceof ErrorReply(int code, String text)) {
            context.driver().log("a notice from " + message.src() + " failed with error " + code + ": " + text);
        }
    }
}
