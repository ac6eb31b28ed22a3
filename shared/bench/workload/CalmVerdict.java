package bench.workload;

import bench.checker.Anomaly;
import bench.checker.Evidence;
import bench.checker.txn.Txn;
import bench.history.History;
import bench.history.Operation;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import node.RpcError;

/** Judges the errors in a run of stage 9 without faults, where only another request can be a reason to fail one. */
record CalmVerdict(Options options, List<Operation<Object>> all) {
    /** Nodes may need this long to start and to elect their leaders. */
    private static final Duration TIME_TO_START = Duration.ofSeconds(10);

    private static final Duration MIN_PATIENCE = Duration.ofMillis(500);

    /** A correct node may fail a request now and then, especially as a process on a busy machine. */
    private static final int MIN_FAILURES = 3;

    static Optional<Anomaly> of(History<Object> history, Options options) {
        var verdict = new CalmVerdict(options, history.operations());
        return verdict.find("out of service", verdict::didNotWait, "was refused at once while its shard was moving")
                .or(() -> verdict.find(
                        AuditVerdict.NEEDLESS_ABORT, verdict::hadNoConflict, "was aborted without a conflict"));
    }

    private Optional<Anomaly> find(String type, Predicate<Operation<Object>> isWrong, String what) {
        List<Operation<Object>> wrong = all.stream()
                .takeWhile(operation -> !(operation.action() instanceof StopGroup))
                .filter(operation -> !operation.isOk() && !(operation.action() instanceof AdminAction))
                .filter(operation -> operation.startNanos() >= TIME_TO_START.toNanos())
                .filter(isWrong)
                .toList();
        if (wrong.size() < MIN_FAILURES) {
            return Optional.empty();
        }
        Operation<Object> first = wrong.getFirst();
        String text = "in a run without faults, the %s at %s %s: %s"
                .formatted(
                        first.invocation().f(),
                        first.invocation().when(),
                        what,
                        first.completion().error());
        return Optional.of(
                new Anomaly(type, wrong.size(), text, Anomaly.Severity.FAILS, Evidence.of(first.invocation())));
    }

    private boolean didNotWait(Operation<Object> failed) {
        return !(failed.action() instanceof Txn)
                && failed.completion().timeNanos() - failed.startNanos() < MIN_PATIENCE.toNanos()
                && duties().competitorsOf(failed).anyMatch(other -> other.action() instanceof AdminAction);
    }

    private boolean hadNoConflict(Operation<Object> failed) {
        return failed.completion().isError(RpcError.TXN_CONFLICT)
                && duties().competitorsOf(failed).findAny().isEmpty();
    }

    private ShardDuties duties() {
        return new ShardDuties(options, options.nodeIds(), all);
    }
}
