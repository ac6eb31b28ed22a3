package bench.audit;

import bench.checker.Anomaly;
import bench.checker.Evidence;
import bench.checker.PlainJson;
import bench.checker.Tally;
import bench.checker.txn.ConsistencyModels;
import bench.checker.txn.FinalVersions;
import bench.checker.txn.MicroOp;
import bench.checker.txn.Txn;
import bench.history.History;
import bench.history.Op;
import bench.workload.Generator;
import bench.workload.Options;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/** The audit of stages 6a to 6c. */
final class RegisterAudit implements Audit<Txn> {
    /** Keys and values can be any JSON. */
    private record Key(Object name) {}

    private record Write(Object value, Op<Txn> acknowledgement) {}

    @Override
    public Generator<Txn> auditing(Generator<Txn> official, Options options) {
        return new ExtendedGenerator<>(FinalStep.none(), official, new RemainingReads(options), options);
    }

    @Override
    public List<String> forbiddenByModels(Options options) {
        var forbidden = new ArrayList<>(ConsistencyModels.forbiddenBy(options.consistencyModels()));
        if (forbidden.contains("internal")) {
            forbidden.addAll(List.of("non-repeatable-read", "internal-nil"));
        }
        return forbidden;
    }

    @Override
    public List<Anomaly> check(History<Txn> history, List<Anomaly> found) {
        var anomalies = new ArrayList<Anomaly>();
        for (Anomaly anomaly : found) {
            anomalies.add(anomaly.type().equals("internal") ? refined(anomaly, history) : anomaly);
        }
        // These say more precisely what became of the writes.
        if (found.stream().noneMatch(anomaly -> anomaly.type().matches("diverged|nothing-read|G1b"))) {
            anomalies.addAll(forgottenWrites(history));
        }
        if (anomalies.stream().noneMatch(anomaly -> anomaly.type().matches("diverged|forgotten-write|G0|G1[abc]"))) {
            for (Anomaly cycle : FinalVersions.cyclesIn(history)) {
                anomalies.removeIf(anomaly -> anomaly.type().equals("nonmonotonic-read")); // The cycle says more.
                anomalies.add(cycle);
            }
        }
        return anomalies;
    }

    /** Elle's {@code internal} includes two reads that differ, which weak isolation levels allow. */
    private static Anomaly refined(Anomaly internal, History<Txn> history) {
        if (history.ops().stream().anyMatch(op -> op.type() == Op.Type.OK && missesOwnWrite(op.action()))) {
            return internal;
        }
        return new Anomaly(
                "non-repeatable-read", internal.count(), internal.text(), internal.severity(), internal.evidence());
    }

    private static boolean missesOwnWrite(Txn transaction) {
        var writes = new HashMap<Key, MicroOp>();
        for (MicroOp step : transaction.txn()) {
            var key = new Key(step.key());
            if (!step.isRead()) {
                writes.put(key, step);
            } else if (writes.containsKey(key)
                    && !Objects.equals(writes.get(key).value(), step.value())) {
                return true;
            }
        }
        return false;
    }

    private static List<Anomaly> forgottenWrites(History<Txn> history) {
        Tally forgotten = Tally.warns("forgotten-write");
        Map<Key, List<Write>> writes = new HashMap<>();
        for (Op<Txn> op : history.ops()) {
            if (op.type() != Op.Type.OK) {
                continue;
            }
            for (MicroOp step : op.action().txn()) {
                if (!step.isRead()) {
                    writes.computeIfAbsent(new Key(step.key()), _ -> new ArrayList<>())
                            .add(new Write(step.value(), op));
                } else if (op.index() >= history.finalPhase()) {
                    successorOf(step.value(), writes.getOrDefault(new Key(step.key()), List.of()))
                            .ifPresent(write -> report(write, step, op, forgotten));
                }
            }
        }
        return Tally.anomalies(forgotten);
    }

    /** Returns a write that certainly replaced {@code value}. The writes of different clients may take any order. */
    private static Optional<Write> successorOf(Object value, List<Write> writes) {
        if (value == null) {
            return writes.stream().findFirst();
        }
        List<Write> fromValue =
                writes.stream().dropWhile(write -> !value.equals(write.value())).toList();
        return fromValue.stream()
                .skip(1)
                .filter(later -> later.acknowledgement().process()
                        == fromValue.getFirst().acknowledgement().process())
                .findFirst();
    }

    private static void report(Write write, MicroOp read, Op<Txn> reply, Tally forgotten) {
        String result = read.value() == null ? "null" : "that client's earlier value " + PlainJson.show(read.value());
        forgotten.add(
                Evidence.of(write.acknowledgement(), reply).ofKey(read.key()).ofValue(write.value()),
                () -> Tally.at(write.acknowledgement()) + " wrote " + PlainJson.show(write.value()) + " to key "
                        + PlainJson.show(read.key()) + ", but the final read of " + Tally.at(reply) + " returned "
                        + result);
    }
}
