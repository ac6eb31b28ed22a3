package bench.run;

import bench.backend.ProcessNode;
import bench.checker.Anomaly;
import bench.history.Op;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import node.RpcError;

/** Says what the verdict on a run of processes would hide: that few operations succeeded, or that a node fell silent. */
public final class ProcessNotes {
    private static final String SILENT_NODES = "silent nodes";

    private static final int LAST_LINES = 8;

    public static final Anomaly NO_REPLY_TO_INIT = Anomaly.warns(
            SILENT_NODES,
            1,
            "a node must start and reply to init within that time. If it starts quickly, check that it ends each"
                    + " message with a newline, and flushes stdout");

    /** Two mistakes look alike from outside, and are so common that they are named. */
    private static final String NO_REPLY_AT_ALL =
            "no client got a reply after init. Check that the node flushes each line that it writes, and does not wait"
                    + " for a reply on the thread that reads stdin";

    private ProcessNotes() {}

    static Outcome addedTo(Outcome outcome, WorkloadRun<?> run, List<ProcessNode> nodes) {
        if (outcome.hasNodeFailure()) {
            boolean hasInitTimedOut =
                    run.dispatcher() == null && !run.startUpTimeouts().isEmpty();
            return hasInitTimedOut ? outcome.with(NO_REPLY_TO_INIT) : outcome;
        }
        var notes = new ArrayList<String>();
        if (gotNoReply(outcome)) {
            notes.add(NO_REPLY_AT_ALL);
        }
        run.silentNode().ifPresent(id -> {
            List<String> lines = nodes.get(run.engine().nodeIds().indexOf(id)).lastLogLines();
            if (!lines.isEmpty()) {
                notes.add(id + " stopped replying. Its last error output:");
                notes.addAll(lines.subList(Math.max(0, lines.size() - LAST_LINES), lines.size()));
            }
        });
        Outcome noted = unavailability(outcome).map(outcome::remarking).orElse(outcome);
        return notes.isEmpty() ? noted : noted.with(Anomaly.warns(SILENT_NODES, 1, String.join("\n", notes)));
    }

    private static boolean gotNoReply(Outcome outcome) {
        return outcome.stats().invocations() > 0
                && outcome.stats().oks() == 0
                && outcome.history().ops().stream().noneMatch(Op::isRefused);
    }

    /** A missing key or a failed compare-and-set is a result, so it counts as service. */
    private static Optional<String> unavailability(Outcome outcome) {
        long results = outcome.history().ops().stream()
                .filter(op -> op.isError(RpcError.KEY_DOES_NOT_EXIST) || op.isError(RpcError.PRECONDITION_FAILED))
                .count();
        Outcome.Stats stats = outcome.stats();
        if (2 * (stats.oks() + results) >= stats.invocations()) {
            return Optional.empty();
        }
        return Optional.of("the system was mostly unavailable: only " + stats.oks() + " of " + stats.invocations()
                + " operations succeeded, so the run proves little");
    }
}
