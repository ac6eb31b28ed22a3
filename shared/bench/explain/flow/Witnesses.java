package bench.explain.flow;

import bench.checker.Evidence;
import bench.checker.MissingWrite;
import bench.checker.UniqueIdsChecker;
import bench.checker.counter.CounterAction;
import bench.checker.kafka.KafkaAction;
import bench.checker.linearizable.KvAction;
import bench.checker.set.SetAction;
import bench.checker.txn.Txn;
import bench.explain.graph.EventGraph;
import bench.explain.graph.FailedRun;
import bench.explain.graph.TracedMessage;
import bench.explain.graph.TracedOperation;
import bench.explain.graph.Words;
import bench.history.Op;
import bench.history.Operation;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import node.RpcError;

/** Turns a checker's evidence into a witness. Logs and transactions have classes of their own. */
record Witnesses(FailedRun run, Memory memory) {
    /** Returns the most specific witness that the evidence allows. */
    Optional<Witness> find() {
        TracedOperation first = run.evidence().getFirst();
        TracedOperation last = run.evidence().getLast();
        Optional<Witness> specific = switch (first.operation().action()) {
            case SetAction _ -> ofSet(last);
            case CounterAction _ -> ofCounter().or(() -> last.reply().map(Witness.WrongSum::new));
            case KvAction action -> ofRegister(first, action);
            case UniqueIdsChecker.Generate(Object id) -> collision("id " + id, first, last);
            case KafkaAction _ -> new LogWitnesses(run).find();
            case Txn _ -> new TxnWitnesses(run).find();
            default -> ofAnyWorkload(last);
        };
        return specific.map(Witnesses::refusedIfExtra)
                .or(() -> last.reply().flatMap(this::refusedText))
                .or(() -> last.reply().map(reply -> new Witness.Miscomputed("", reply)));
    }

    private static Witness refusedIfExtra(Witness witness) {
        return witness instanceof Witness.Extra(var value, var reply)
                ? refused(value.toString(), value.request(), reply).orElse(witness)
                : witness;
    }

    private static Optional<Witness> refused(String value, TracedMessage write, TracedMessage reply) {
        return write.replies().stream()
                .filter(refusal -> refusal.isError()
                        && RpcError.isDefinite(refusal.body().path("code").asInt(0)))
                .findFirst()
                .map(refusal -> new Witness.Refused(value, refusal, reply));
    }

    /** Finds text in a reply that only a refused request had. Unlike a number, text cannot be followed through a node. */
    private Optional<Witness> refusedText(TracedMessage reply) {
        List<TracedMessage> writes = run.graph().operations().stream()
                .flatMap(operation -> operation.requests().stream().limit(1))
                .toList();
        return writes.stream()
                .filter(write -> !text(write).isEmpty() && text(reply).contains(text(write)))
                .filter(write -> write.sent() < reply.sent())
                .filter(write -> writes.stream()
                        .noneMatch(other -> other != write && text(other).contains(text(write))))
                .flatMap(write -> refused(Words.quote(text(write)), write, reply).stream())
                .findFirst();
    }

    private static String text(TracedMessage message) {
        return message.body().path("value").stringValueOpt().orElse("");
    }

    /** Returns the witness of a value that {@code writer} wrote, if it is a number and the reader got a reply. */
    static Optional<Witness> of(
            EventGraph graph,
            TracedOperation writer,
            Object key,
            Object value,
            TracedOperation reader,
            BiFunction<Value, TracedMessage, Witness> kind) {
        return literal(graph, writer, key, value)
                .flatMap(written -> reader.reply().map(reply -> kind.apply(written, reply)));
    }

    static Optional<Value> literal(EventGraph graph, TracedOperation writer, Object key, Object value) {
        return value instanceof Long number && !writer.requests().isEmpty()
                ? Optional.of(new Literal(graph, writer.requests().getLast(), key, number))
                : Optional.empty();
    }

    static Optional<Witness> collision(String what, TracedOperation first, TracedOperation second) {
        return first.reply().flatMap(other -> second.reply().map(reply -> new Witness.Collision(what, other, reply)));
    }

    static boolean precedes(TracedOperation first, TracedOperation second) {
        return first.completed()
                .filter(completed -> completed < second.invoked())
                .isPresent();
    }

    private Optional<Witness> ofAnyWorkload(TracedOperation reader) {
        Evidence evidence = run.anomaly().evidence();
        var all = run.graph().operations().stream()
                .<Operation<?>>map(TracedOperation::operation)
                .filter(operation -> !(operation.action() instanceof Op.Administrative));
        return MissingWrite.find(evidence, reader.operation(), all.toList())
                .flatMap(write -> run.graph()
                        .operationAt(write.writer().invocation().index())
                        .flatMap(writer ->
                                of(run.graph(), writer, evidence.key(), write.value(), reader, Witness.Missing::new)));
    }

    private Optional<Witness> ofSet(TracedOperation reader) {
        Object value = run.anomaly().evidence().value();
        if (run.anomaly().type().equals("duplicated")
                && reader.operation().action() instanceof SetAction.Read(var all)) {
            String observation = "A client wrote " + value + " once, but " + reader.server() + "'s reply contains it "
                    + Words.times(Collections.frequency(all, value));
            return reader.reply().map(reply -> new Witness.Miscomputed(observation, reply));
        }
        List<SetAction> writes = List.of(new SetAction.Broadcast(value), new SetAction.Add(value));
        return run.graph().operations().stream()
                .filter(operation -> writes.contains(operation.operation().action()))
                .findFirst()
                .flatMap(writer -> of(run.graph(), writer, null, value, reader, Witness.Missing::new));
    }

    /** Finds an add that a read counted too often, or else one that it should have counted. */
    private Optional<Witness> ofCounter() {
        List<TracedOperation> adds = run.graph().operations().stream()
                .filter(operation ->
                        amount(operation) != 0 && !operation.requests().isEmpty())
                .toList();
        List<Long> amounts = adds.stream()
                .map(Witnesses::amount)
                .sorted(Comparator.comparing(Math::abs))
                .toList();
        if (!Addend.areDistinct(amounts)) {
            return Optional.empty();
        }
        List<Witness> found = new ArrayList<>();
        for (TracedOperation add : adds) {
            Addend addend = new Addend(memory, add.requests().getFirst(), amount(add), amounts);
            for (TracedOperation read : run.evidence()) {
                int times = timesIn(read, addend);
                boolean isDue = add.operation().isOk() && precedes(add, read)
                        || run.evidence().stream().anyMatch(other -> timesIn(other, addend) > 0);
                if (times > (add.operation().isRefused() ? 0 : 1)) {
                    read.reply().ifPresent(reply -> found.addFirst(new Witness.Extra(addend, reply)));
                } else if (times == 0 && isDue) {
                    read.reply().ifPresent(reply -> found.add(new Witness.Missing(addend, reply)));
                }
            }
        }
        return found.stream().findFirst();
    }

    private static int timesIn(TracedOperation read, Addend addend) {
        return read.operation().action() instanceof CounterAction.Read(Long sum) && sum != null
                ? addend.timesIn(sum)
                : -1;
    }

    private static long amount(TracedOperation operation) {
        return operation.operation().action() instanceof CounterAction.Add(long amount) ? amount : 0;
    }

    /** The operation saw a value that only a failed write had, or else it missed the last write before it. */
    private Optional<Witness> ofRegister(TracedOperation misfit, KvAction action) {
        Object seen = action instanceof KvAction.Cas(var cas)
                ? cas.value().from()
                : action.value().value();
        List<TracedOperation> writers = run.graph().operations().stream()
                .filter(other ->
                        other != misfit && other.invoked() < misfit.completed().orElse(0))
                .filter(other -> newValue(other, action.key()) != null)
                .toList();
        List<TracedOperation> sources = writers.stream()
                .filter(writer -> misfit.operation().isOk()
                        && newValue(writer, action.key()).equals(seen))
                .toList();
        if (!sources.isEmpty()
                && sources.stream().allMatch(source -> source.operation().isFailed())) {
            return of(run.graph(), sources.getLast(), action.key(), seen, misfit, Witness.Extra::new);
        }
        return writers.stream()
                .filter(writer -> writer.operation().isOk() && !sources.contains(writer))
                .max(Comparator.comparing((TracedOperation writer) -> precedes(writer, misfit))
                        .thenComparing(TracedOperation::invoked))
                .flatMap(writer -> of(
                        run.graph(),
                        writer,
                        action.key(),
                        newValue(writer, action.key()),
                        misfit,
                        Witness.Missing::new));
    }

    private static Object newValue(TracedOperation operation, Object key) {
        return switch (operation.operation().action()) {
            case KvAction.Write(var write) when write.key().equals(key) -> write.value();
            case KvAction.Cas(var cas) when cas.key().equals(key) -> cas.value().to();
            default -> null;
        };
    }
}
