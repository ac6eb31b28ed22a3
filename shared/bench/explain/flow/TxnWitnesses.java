package bench.explain.flow;

import bench.checker.txn.MicroOp;
import bench.checker.txn.Txn;
import bench.explain.graph.FailedRun;
import bench.explain.graph.TracedMessage;
import bench.explain.graph.TracedOperation;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Derives witnesses from the anomalies of transactions, on registers and on lists. */
final class TxnWitnesses {
    /** One read, write or append of a transaction. */
    private record Step(TracedOperation txn, MicroOp op) {
        boolean hasKeyOf(Step other) {
            return op.key().equals(other.op.key());
        }

        boolean sees(Step write) {
            return hasKeyOf(write)
                    && (write.op.value().equals(op.value()) || op.elements().contains(write.op.value()));
        }
    }

    private final FailedRun run;
    private final List<Step> writes = new ArrayList<>();
    private final List<Step> reads = new ArrayList<>();

    /** Collects all writes, and the reads of the evidence. If the anomaly has a key, other keys are left out. */
    TxnWitnesses(FailedRun run) {
        this.run = run;
        Object key = run.anomaly().evidence().key();
        List<TracedOperation> evidence = run.evidence();
        for (TracedOperation txn : run.graph().operations()) {
            if (!(txn.operation().action() instanceof Txn(List<MicroOp> steps))) {
                continue;
            }
            for (MicroOp op : steps) {
                boolean isRelevant = key == null || key.equals(op.key());
                if (isRelevant && !op.isRead()) {
                    writes.add(new Step(txn, op));
                } else if (isRelevant && txn.operation().isOk() && evidence.contains(txn)) {
                    reads.add(new Step(txn, op));
                }
            }
        }
    }

    Optional<Witness> find() {
        Object value = run.anomaly().evidence().value();
        Optional<Step> named = writes.stream()
                .filter(write -> write.op().value().equals(value))
                .findFirst();
        TracedOperation first = run.evidence().getFirst();
        return switch (run.anomaly().type()) {
            case "G1a", "duplicate-elements" -> named.flatMap(write -> witness(write, first, Witness.Extra::new));
            case "dirty-update" ->
                named.flatMap(write -> witness(write, run.evidence().getLast(), Witness.Extra::new));
            case "internal" -> missedOwnWrite(first).flatMap(write -> witness(write, first, Witness.OwnWrite::new));
            case "G1b" -> named.flatMap(write -> witness(lastWrite(write), first, Witness.Missing::new));
            case "diverged", "incompatible-order" ->
                missed(write -> reads.stream().anyMatch(read -> read.sees(write)))
                        .map(this::withAllWrites);
            default -> missed(write -> run.evidence().contains(write.txn()));
        };
    }

    private Optional<Witness> witness(
            Step write, TracedOperation reader, BiFunction<Value, TracedMessage, Witness> kind) {
        return Witnesses.of(
                run.graph(), write.txn(), write.op().key(), write.op().value(), reader, kind);
    }

    private Witness withAllWrites(Witness witness) {
        Object key = run.anomaly().evidence().key();
        if (key == null || !(witness instanceof Witness.Missing missing)) {
            return witness;
        }
        List<Value> values =
                writes.stream().flatMap(write -> literal(write).stream()).toList();
        Optional<Witness.Missing> opposite = missing.instead()
                .flatMap(kept -> reads.stream()
                        .flatMap(read -> read.txn().reply().stream())
                        .filter(reply -> !reply.src().equals(missing.reply().src()))
                        .findFirst()
                        .map(reply -> new Witness.Missing(kept, reply, Optional.of(missing.value()))));
        return new Witness.Diverged(
                Stream.concat(Stream.of(missing), opposite.stream()).toList(), key, values);
    }

    private Optional<Value> literal(Step write) {
        return Witnesses.literal(
                run.graph(), write.txn(), write.op().key(), write.op().value());
    }

    private static Optional<Step> missedOwnWrite(TracedOperation txn) {
        var latest = new HashMap<Object, Step>();
        for (MicroOp op : ((Txn) txn.operation().action()).txn()) {
            var step = new Step(txn, op);
            if (!op.isRead()) {
                latest.put(op.key(), step);
            } else if (latest.containsKey(op.key()) && !step.sees(latest.get(op.key()))) {
                return Optional.of(latest.get(op.key()));
            }
        }
        return Optional.empty();
    }

    /** Returns the last write of the same transaction to the same key. */
    private Step lastWrite(Step write) {
        return writes.reversed().stream()
                .filter(other -> other.txn() == write.txn() && other.hasKeyOf(write))
                .findFirst()
                .orElse(write);
    }

    /** Finds a read that missed one of the given writes, preferably a write that was over before the read began. */
    private Optional<Witness> missed(Predicate<Step> candidates) {
        record Miss(Step read, Step write) {}
        return writes.stream()
                .filter(candidates)
                .flatMap(write ->
                        reads.stream().filter(read -> misses(read, write)).map(read -> new Miss(read, write)))
                .max(Comparator.comparing(miss ->
                        Witnesses.precedes(miss.write().txn(), miss.read().txn())))
                .flatMap(miss -> witness(
                        miss.write(),
                        miss.read().txn(),
                        (value, reply) -> new Witness.Missing(value, reply, valueSeenBy(miss.read()))));
    }

    /** Returns the write whose value a read of a register returned. */
    private Optional<Value> valueSeenBy(Step read) {
        return writes.stream()
                .filter(write -> write.op().kind() != MicroOp.Kind.APPEND && read.sees(write))
                .findFirst()
                .flatMap(this::literal);
    }

    private boolean misses(Step read, Step write) {
        if (!read.hasKeyOf(write) || read.sees(write) || read.txn() == write.txn()) {
            return false;
        }
        // A register shows one value, so the write was missed only if it is not older than that value.
        boolean isSuperseded = !lastWrite(write).equals(write)
                || writes.stream()
                        .filter(read::sees)
                        .anyMatch(seen -> seen.txn() == read.txn() || Witnesses.precedes(write.txn(), seen.txn()));
        return write.op().kind() == MicroOp.Kind.APPEND || !isSuperseded;
    }
}
