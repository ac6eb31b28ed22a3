package bench.run;

import bench.checker.Anomaly;
import bench.checker.Evidence;
import bench.checker.Symptom;
import bench.checker.linearizable.KvAction;
import bench.history.History;
import bench.history.Op;
import bench.workload.Options;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import node.RpcError;

/** Counts how the operations of a history ended, and checks the progress that Maelstrom asks of every workload. */
public final class OperationCounts {
    /** Kafka's clients crash on purpose. No node can reply to that operation. */
    public static final String CLIENT_CRASH = "crash";

    public static final String NEVER_OK = "never ok";

    public static final String UNAVAILABLE = "unavailable";

    static final String UNANSWERED = "unanswered";

    private final Map<String, Counts> byType = new TreeMap<>();
    private long waitedNanos;

    /** The operations of one type. */
    private static final class Counts {
        private final List<Op<?>> errors = new ArrayList<>();
        private long invoked;
        private long completed;
        private long succeeded;

        /** The successes, and the errors that are results. */
        private long served;
    }

    OperationCounts(History<?> history) {
        this(history, false);
    }

    /** @param countsResults whether an error that is a result serves its request, which it does not for Maelstrom */
    OperationCounts(History<?> history, boolean countsResults) {
        var invocations = new HashMap<Integer, Op<?>>(); // by process
        for (Op<?> op : history.ops()) {
            Counts counts = byType.computeIfAbsent(op.f(), _ -> new Counts());
            if (op.type() == Op.Type.INVOKE) {
                counts.invoked++;
                invocations.put(op.process(), op);
            } else {
                counts.completed++;
            }
            if (op.type() == Op.Type.OK) {
                counts.succeeded++;
                waitedNanos += op.timeNanos() - invocations.get(op.process()).timeNanos();
            }
            if (op.type() == Op.Type.OK || (countsResults && isResult(op))) {
                counts.served++;
            }
            if (op.error() != null) {
                counts.errors.add(op);
            }
        }
    }

    /** A read can find no key, and a cas can find another value too. A write has no such result. */
    private static boolean isResult(Op<?> op) {
        return switch (op.action()) {
            case KvAction.Read _ -> op.isError(RpcError.KEY_DOES_NOT_EXIST);
            case KvAction.Cas _ -> op.isError(RpcError.KEY_DOES_NOT_EXIST) || op.isError(RpcError.PRECONDITION_FAILED);
            default -> false;
        };
    }

    long invocations() {
        return byType.values().stream().mapToLong(counts -> counts.invoked).sum();
    }

    long successes() {
        return byType.values().stream().mapToLong(counts -> counts.succeeded).sum();
    }

    /** Returns the total time that clients waited for successful operations. */
    long waitedNanos() {
        return waitedNanos;
    }

    /**
     * Requires one success of each type, as Jepsen does, and the availability that the options ask for.
     *
     * @param excused by type, how many operations failed while their node was down or paused
     */
    List<Anomaly> tooFewSuccesses(Options options, Map<String, Long> excused) {
        long expected = 0;
        var neverOk = new ArrayList<String>();
        for (var entry : byType.entrySet()) {
            String type = entry.getKey();
            long invoked = type.equals(CLIENT_CRASH) ? 0 : entry.getValue().invoked;
            long answerable = invoked - excused.getOrDefault(type, 0L);
            expected += answerable;
            if (answerable > 0 && entry.getValue().served == 0) {
                neverOk.add(type);
            }
        }
        neverOk.sort(Comparator.comparing(
                type -> firstError(type).map(OperationCounts::rank).orElse(0)));
        var anomalies = new ArrayList<>(neverOk.stream().map(this::neverOk).toList());
        Double required = options.availability();
        if (required != null && expected != 0 && (double) successes() / expected < required) {
            long missing = expected - successes();
            anomalies.add(
                    Anomaly.fails(UNAVAILABLE, missing, missing + " of " + expected + " operations did not succeed"));
        }
        return anomalies;
    }

    private Anomaly neverOk(String type) {
        Optional<Op<?>> failed = firstError(type);
        String detail = failed.map(op -> "; the first error: " + op.error()).orElse("");
        return new Symptom.NeverOk(type, failed.flatMap(Op::errorCode))
                .fails(NEVER_OK, "no " + type + " succeeded" + detail);
    }

    private Optional<Op<?>> firstError(String type) {
        return byType.get(type).errors.stream().findFirst();
    }

    /** Ranks the likely cause first. A timeout or a missing key often only follows from another type's error. */
    private static int rank(Op<?> failed) {
        if (failed.isError(RpcError.KEY_DOES_NOT_EXIST) || failed.isError(RpcError.PRECONDITION_FAILED)) {
            return 2;
        }
        return failed.isError(RpcError.TIMEOUT) ? 1 : 0;
    }

    List<String> typesThatOnlyFailed() {
        return byType.keySet().stream()
                .filter(type -> byType.get(type).served == 0 && firstError(type).isPresent())
                .toList();
    }

    /** Returns a warning for each type that did not always succeed, in a run whose only faults were partitions. */
    List<Anomaly> unansweredInPartitions() {
        var warnings = new ArrayList<Anomaly>();
        byType.forEach((type, counts) -> {
            if (!counts.errors.isEmpty()) {
                String text = counts.errors.size() + " of " + counts.completed + " " + type
                        + " requests went unanswered or failed in a run with partitions, although clients can always"
                        + " reach their node";
                Evidence first = Evidence.of(counts.errors.getFirst());
                warnings.add(new Anomaly(UNANSWERED, counts.errors.size(), text, Anomaly.Severity.WARNS, first));
            }
        });
        return warnings;
    }

    /** Returns a warning for each type that succeeded at least once, but timed out more often than not. */
    Map<String, Anomaly> mostlyUnanswered() {
        var warnings = new TreeMap<String, Anomaly>();
        byType.forEach((type, counts) -> {
            List<Op<?>> timeouts = counts.errors.stream()
                    .filter(op -> op.isError(RpcError.TIMEOUT))
                    .toList();
            if (counts.served > 0 && 2L * timeouts.size() > counts.completed) {
                String text = timeouts.size() + " of " + counts.completed + " " + type + " operations timed out";
                Evidence first = Evidence.of(timeouts.getFirst());
                warnings.put(
                        type, new Anomaly("mostly unanswered", timeouts.size(), text, Anomaly.Severity.WARNS, first));
            }
        });
        return warnings;
    }

    /** Returns those warnings as remarks, for a run in which a correct node may have had to wait. */
    List<String> timeoutRemarks() {
        return mostlyUnanswered().values().stream()
                .map(anomaly -> anomaly.text() + ", possibly because of faults or latency")
                .toList();
    }
}
