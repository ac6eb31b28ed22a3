package junit;

import bench.check.CheckResult;
import bench.check.Run;
import bench.check.SimulatedRunner;
import bench.check.TracedRun;
import bench.checker.Anomaly;
import bench.source.SourceProblem;
import java.util.List;
import java.util.Optional;
import sim.event.Event;
import sim.event.Trace;

/** Without a stage, the judge only notes an exception that escapes a handler or a timer, but a test of a protocol must fail. */
final class UncaughtExceptions {
    private static final String EXCEPTION = "exception";

    private UncaughtExceptions() {}

    /** Returns the result as a failure, if a node let an exception escape. A stage's task has its own rule for that. */
    static Optional<CheckResult> asFailure(CheckResult result) throws SourceProblem {
        SimulatedRunner node = result.request().subject().simulator().orElseThrow();
        for (Run run : result.runs().filter(UncaughtExceptions::isSuspect).toList()) {
            // The note comes from the log, where a node may also print an exception that it has handled.
            Trace trace = TracedRun.of(node, run, Trace.withoutStates()).trace();
            for (Event event : trace.events()) {
                if (event instanceof Event.Threw threw && threw.errorCode().isEmpty()) {
                    Anomaly failure = Anomaly.fails(EXCEPTION, 1, describe(threw));
                    return Optional.of(result.replacing(run, run.outcome().withOnly(List.of(failure))));
                }
            }
        }
        return Optional.empty();
    }

    private static boolean isSuspect(Run run) {
        return run.trial().task().isEmpty()
                && run.outcome().anomalies().stream().map(Anomaly::type).anyMatch(EXCEPTION::equals);
    }

    private static String describe(Event.Threw threw) {
        String message = threw.message().isEmpty() ? "" : ": " + threw.message();
        String place = threw.frames().isEmpty() ? "" : ", at " + threw.frames().getFirst();
        return threw.node() + " threw " + threw.type() + message + place + ". To refuse a request, throw an RpcError.";
    }
}
