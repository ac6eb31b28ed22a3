package node;

import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import tools.jackson.core.JacksonException;

/** Tells the node's log and its driver what has gone wrong. */
final class FailureReports {
    private final NodeContext context;
    private final Set<String> loggedRemedies = new HashSet<>();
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
            if (cause instanceof JacksonException failure) {
                logRemedy(failure);
            }
            trace.append(cause == bug ? "" : "\ncaused by ").append(cause);
            for (StackTraceElement frame : cause.getStackTrace()) {
                trace.append("\n    at ").append(frame);
            }
        }
        context.driver().log(trace.toString());
    }

    /** Returns a clause that says why a message does not fit its record, and logs the remedy if that is new. */
    String reportMisfit(JacksonException misfit) {
        Optional<NullComponent> component = NullComponent.of(misfit);
        if (component.isEmpty()) {
            logRemedy(misfit);
            return Misfit.tell(misfit);
        }
        if (!hasAdvisedOnNull) {
            hasAdvisedOnNull = true;
            context.driver().log(component.get().advice());
        }
        return component.get().summary();
    }

    private void logRemedy(JacksonException failure) {
        Optional<String> remedy = Remedies.of(failure);
        if (remedy.isPresent() && !loggedRemedies.contains(remedy.get())) {
            loggedRemedies.add(remedy.get());
            context.driver().log(remedy.get());
        }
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
