package bench.workload;

import bench.checker.Anomaly;
import bench.checker.Evidence;
import bench.checker.txn.Txn;
import bench.history.History;
import bench.history.Operation;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import sim.fault.FaultSchedule;

/** Judges the audit that ends a run of stage 9. The audit stops at a step that fails, so its last step decides. */
public final class AuditVerdict {
    public static final String STRANDED_SHARD = "stranded shard";
    public static final String LOCKED_KEY = "locked key";
    public static final String NEEDLESS_ABORT = "needless abort";
    public static final String LEFTOVER_DATA = "leftover data";
    public static final String FALSE_MOVE = "false move";

    static final Duration TIME_TO_DELETE = Duration.ofSeconds(10);

    private AuditVerdict() {}

    static Optional<Anomaly> of(History<Object> history, FaultSchedule faults) {
        List<Operation<Object>> audit = history.operations().stream()
                .filter(operation -> operation.invocation().index() >= history.finalPhase())
                .toList();
        List<Operation<Object>> withAllGroups = audit.stream()
                .takeWhile(operation -> !(operation.action() instanceof StopGroup))
                .toList();
        List<Operation<Object>> outage = audit.subList(withAllGroups.size(), audit.size());
        return ofSteps(withAllGroups, history, faults).or(() -> outage.isEmpty() ? Optional.empty() : ofOutage(outage));
    }

    private static Optional<Anomaly> ofSteps(
            List<Operation<Object>> audit, History<Object> history, FaultSchedule faults) {
        if (audit.isEmpty()) {
            return Optional.empty();
        }
        if (!audit.getLast().isOk()) {
            return Optional.of(failedStep(audit));
        }
        for (int step = 0; step < audit.size() && faults.entries().isEmpty(); step++) {
            if (audit.get(step).action() instanceof SearchDisks search
                    && !search.found().isEmpty()) {
                Operation<Object> move = audit.get(step - 1);
                var back = new MoveShard(((MoveShard) move.action()).shard(), search.group());
                boolean mayBeBack = history.operations().stream()
                        .takeWhile(other -> other.startNanos() < move.startNanos())
                        .anyMatch(
                                other -> other.isIndefinite() && other.action().equals(back));
                boolean mayHaveLateWrite = !audit.subList(0, step).stream().allMatch(Operation::isOk);
                return mayBeBack || mayHaveLateWrite ? Optional.empty() : Optional.of(leftover(search, move));
            }
        }
        return Optional.empty();
    }

    /** Judges the steps from the one that stops a group. The only move among them is to that group. */
    private static Optional<Anomaly> ofOutage(List<Operation<Object>> steps) {
        Operation<Object> stop = steps.getFirst();
        Operation<Object> last = steps.getLast();
        String outage = "the judge had stopped a majority of group %d at %s"
                .formatted(
                        ((StopGroup) stop.action()).group(), stop.invocation().when());
        if (last.isOk() && last.action() instanceof MoveShard(int shard, int group)) {
            String text =
                    "the move of shard %d to group %d was confirmed at %s, but %s, so that group cannot have served the shard"
                            .formatted(shard, group, last.completion().when(), outage);
            return Optional.of(
                    new Anomaly(FALSE_MOVE, 1, text, Anomaly.Severity.FAILS, Evidence.of(last.invocation())));
        }
        if (last.isOk() || last.action() instanceof MoveShard) {
            return Optional.empty();
        }
        boolean wasMoveRefused = steps.stream().anyMatch(step -> step.action() instanceof MoveShard);
        String what = "shard %d was not served after %s. %s"
                .formatted(
                        Shards.usedBy(last.action()).getFirst(),
                        outage,
                        wasMoveRefused
                                ? "A move to that group had been refused with a definite error"
                                : "Its last confirmed move was to another group, so it never moved, has moved back, or"
                                        + " cannot be found");
        return Optional.of(failure(STRANDED_SHARD, what, lastAttempts(steps)));
    }

    private static List<Operation<Object>> lastAttempts(List<Operation<Object>> steps) {
        return steps.reversed().stream()
                .takeWhile(operation -> !operation.isOk())
                .toList()
                .reversed();
    }

    private static Anomaly failedStep(List<Operation<Object>> audit) {
        List<Operation<Object>> attempts = lastAttempts(audit);
        String noExcuse = ", although the faults were over and all other clients had finished";
        Object action = attempts.getLast().action();
        if (action instanceof MoveShard(int shard, int group)) {
            return failure(
                    STRANDED_SHARD, "shard " + shard + " could not be moved to group " + group + noExcuse, attempts);
        }
        List<Long> keys = Shards.keysOf(action);
        if (keys.size() > 1) {
            return failure(
                    NEEDLESS_ABORT,
                    "a transaction on the new keys " + keys + ", one in each shard, did not commit" + noExcuse,
                    attempts);
        }
        long key = keys.getFirst();
        int shard = Shards.of(key);
        boolean servesOtherKeys = audit.stream()
                .filter(step -> step.isOk() && Shards.usedBy(step.action()).contains(shard))
                .reduce((_, later) -> later)
                .filter(latest -> latest.action() instanceof Txn)
                .isPresent();
        return servesOtherKeys
                ? failure(LOCKED_KEY, "shard " + shard + " served another key, but not key " + key + noExcuse, attempts)
                : failure(STRANDED_SHARD, "shard " + shard + " did not serve key " + key + noExcuse, attempts);
    }

    private static Anomaly failure(String type, String what, List<Operation<Object>> attempts) {
        Operation<Object> last = attempts.getLast();
        String text = "%s. %d attempts from %s to %s failed, the last with %s"
                .formatted(
                        what,
                        attempts.size(),
                        attempts.getFirst().invocation().when(),
                        last.invocation().when(),
                        last.completion().error());
        return new Anomaly(type, 1, text, Anomaly.Severity.FAILS, Evidence.of(last.invocation()));
    }

    private static Anomaly leftover(SearchDisks search, Operation<Object> move) {
        String text = "shard %d left group %d at %s, but %d s later its value \"%s\" was still in %s"
                .formatted(
                        Shards.usedBy(move.action()).getFirst(),
                        search.group(),
                        move.completion().when(),
                        TIME_TO_DELETE.toSeconds(),
                        search.text(),
                        String.join(", ", search.found()));
        return new Anomaly(LEFTOVER_DATA, 1, text, Anomaly.Severity.FAILS, Evidence.of(move.invocation()));
    }
}
