package bench.explain.flow;

import bench.checker.txn.MicroOp;
import bench.checker.txn.Txn;
import bench.explain.flow.Witness.Written;
import bench.explain.graph.EventGraph;
import bench.explain.graph.FailedRun;
import bench.explain.graph.TracedOperation;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Derives witnesses from the anomalies of transactions, on registers and on lists. */
final class TxnWitnesses {
    /** One read, write or append of a transaction. */
    private record Step(TracedOperation txn, int index, MicroOp op) {
        boolean sees(Step write) {
            return op.key().equals(write.op.key())
                    && (write.op.value().equals(op.value()) || op.elements().contains(write.op.value()));
        }
    }

    private final FailedRun run;
    private final EventGraph graph;
    private final List<TracedOperation> evidence;
    private final Object key;
    private final List<Step> writes;

    TxnWitnesses(FailedRun run) {
        this.run = run;
        this.graph = run.graph();
        this.evidence = run.evidence();
        this.key = run.anomaly().evidence().key();
        this.writes =
                graph.operations().stream().flatMap(txn -> steps(txn, false)).toList();
    }

    Stream<? extends Witness> find() {
        Optional<Step> named = writes.stream()
                .filter(write -> write.op().key().equals(key)
                        && write.op().value().equals(run.anomaly().evidence().value()))
                .findFirst();
        TracedOperation reader = evidence.getFirst();
        return switch (run.anomaly().type()) {
            case "G1a", "own-future", "future-read" -> named.flatMap(write -> leaked(write, reader)).stream();
            case "dirty-update" ->
                named
                        .flatMap(write -> graph.operations().stream()
                                .filter(txn -> txn != write.txn() && reads(txn).anyMatch(read -> read.sees(write)))
                                .findFirst()
                                .flatMap(txn -> leaked(write, txn)))
                        .stream();
            case "G1b" -> named.flatMap(write -> intermediate(write, reader)).stream();
            case "duplicate-elements" -> repeated(reader);
            case "diverged", "incompatible-order" ->
                Stream.of(diverged(), reordered(), missedWrites()).flatMap(each -> each);
            default -> Stream.concat(missedWrites(), unordered());
        };
    }

    private static Stream<Step> steps(TracedOperation txn, boolean reads) {
        if (!(txn.operation().action() instanceof Txn(List<MicroOp> ops))
                || reads && !txn.operation().isOk()) {
            return Stream.empty();
        }
        return IntStream.range(0, ops.size())
                .mapToObj(index -> new Step(txn, index, ops.get(index)))
                .filter(step -> step.op().isRead() == reads);
    }

    /** Returns a transaction's reads of the anomaly's key, or all of its reads if the anomaly has no key. */
    private Stream<Step> reads(TracedOperation txn) {
        return steps(txn, true)
                .filter(read -> key == null || key.equals(read.op().key()));
    }

    private Optional<Written> written(Step write) {
        return Witnesses.written(
                graph, write.txn(), write.op().key(), write.op().value());
    }

    private Optional<Witness.Leaked> leaked(Step write, TracedOperation reader) {
        return Witnesses.between(written(write), reader, Witness.Leaked::new);
    }

    private Optional<Witness.Missing> missing(Step write, TracedOperation reader) {
        return Witnesses.between(written(write), reader, Witness.Missing::new);
    }

    private Optional<Witness.Intermediate> intermediate(Step seen, TracedOperation reader) {
        return missing(lastWrite(seen), reader)
                .flatMap(last -> written(seen).map(value -> new Witness.Intermediate(value, last)));
    }

    /** Returns the last write of the same transaction to the same key. */
    private static Step lastWrite(Step write) {
        return steps(write.txn(), false)
                .filter(other -> other.op().key().equals(write.op().key()))
                .toList()
                .getLast();
    }

    private Stream<Witness.Repeated> repeated(TracedOperation reader) {
        return reads(reader)
                .flatMap(read -> writes.stream()
                        .filter(write -> read.sees(write)
                                && Collections.frequency(
                                                read.op().elements(), write.op().value())
                                        > 1))
                .flatMap(write -> Witnesses.between(written(write), reader, Witness.Repeated::new).stream());
    }

    /** Returns a write that {@code one} saw and {@code other} did not. */
    private Optional<Witness.Missing> seenOnlyBy(TracedOperation one, TracedOperation other) {
        return writes.stream()
                .filter(write -> reads(one).anyMatch(read -> read.sees(write)))
                .filter(write -> reads(other).noneMatch(read -> read.sees(write)))
                .findFirst()
                .flatMap(write -> missing(write, other));
    }

    private Stream<Witness> diverged() {
        Optional<Witness.Missing> first = seenOnlyBy(evidence.getFirst(), evidence.getLast());
        Optional<Witness.Missing> second = seenOnlyBy(evidence.getLast(), evidence.getFirst());
        if (first.isPresent() && second.isPresent()) {
            return Stream.of(new Witness.Diverged(first.get(), second.get()));
        }
        return Stream.concat(first.stream(), second.stream()).map(Witness.class::cast);
    }

    /** Two reads of a list have the same elements, but differ at some index. */
    private Stream<Witness> reordered() {
        List<?> one = reads(evidence.getFirst())
                .map(read -> read.op().elements())
                .findFirst()
                .orElse(List.of());
        List<?> other = reads(evidence.getLast())
                .map(read -> read.op().elements())
                .findFirst()
                .orElse(List.of());
        return IntStream.range(0, Math.min(one.size(), other.size()))
                .filter(i -> !one.get(i).equals(other.get(i)))
                .limit(1)
                .mapToObj(i -> new Witness.Unordered(appends(one.get(i)), appends(other.get(i))));
    }

    private List<Written> appends(Object element) {
        return writes.stream()
                .filter(write ->
                        write.op().key().equals(key) && write.op().value().equals(element))
                .flatMap(write -> written(write).stream())
                .toList();
    }

    /**
     * Returns the anti-dependencies among the evidence: reads that missed a write. A write that was over before the
     * read began comes first, because the reader had the least excuse to miss it.
     */
    private Stream<Witness.Missing> missedWrites() {
        record Miss(Step read, Step write) {}
        return evidence.stream()
                .flatMap(this::reads)
                .flatMap(read -> writes.stream()
                        .filter(write -> evidence.contains(write.txn()) && misses(read, write))
                        .map(write -> new Miss(read, write)))
                .sorted(Comparator.comparing((Miss miss) -> !Witnesses.precedes(
                                miss.write().txn(), miss.read().txn()))
                        .thenComparing(miss -> miss.write().txn().invoked()))
                .flatMap(miss -> missing(miss.write(), miss.read().txn()).stream());
    }

    private boolean misses(Step read, Step write) {
        if (!read.op().key().equals(write.op().key()) || read.sees(write) || read.txn() == write.txn()) {
            return false;
        }
        if (write.op().kind() == MicroOp.Kind.APPEND) {
            return true;
        }
        // A register shows one value, so the write was missed only if it is not older than that value.
        return lastWrite(write).equals(write)
                && writes.stream()
                        .filter(read::sees)
                        .noneMatch(seen -> seen.txn() == read.txn() || Witnesses.precedes(write.txn(), seen.txn()));
    }

    private Stream<Witness.Unordered> unordered() {
        List<List<Written>> values = evidence.stream()
                .limit(2)
                .map(txn -> steps(txn, false)
                        .flatMap(write -> written(write).stream())
                        .toList())
                .toList();
        return values.size() < 2 ? Stream.empty() : Stream.of(new Witness.Unordered(values.get(0), values.get(1)));
    }
}
