package bench.explain.flow;

import bench.checker.UniqueIdsChecker;
import bench.checker.counter.CounterAction;
import bench.checker.kafka.KafkaAction;
import bench.checker.linearizable.KvAction;
import bench.checker.set.SetAction;
import bench.checker.txn.Txn;
import bench.explain.flow.Witness.Written;
import bench.explain.graph.EventGraph;
import bench.explain.graph.FailedRun;
import bench.explain.graph.TracedMessage;
import bench.explain.graph.TracedOperation;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.stream.Stream;

/** Turns a checker's evidence into witnesses. Logs and transactions have classes of their own. */
final class Witnesses {
    private final FailedRun run;
    private final Memory memory;
    private final EventGraph graph;
    private final List<TracedOperation> evidence;

    Witnesses(FailedRun run, Memory memory) {
        this.run = run;
        this.memory = memory;
        this.graph = run.graph();
        this.evidence = run.evidence();
    }

    /** Returns the candidates, the most specific first. There are none if the anomaly is not about a value. */
    List<Witness> find() {
        if (evidence.isEmpty()) {
            return List.of();
        }
        Stream<? extends Witness> specific =
                switch (evidence.getFirst().operation().action()) {
                    case SetAction _ -> ofSet().stream();
                    case CounterAction _ -> ofCounter();
                    case KvAction _ -> ofRegister().stream();
                    case UniqueIdsChecker.Generate _ -> ofIds().stream();
                    case KafkaAction _ -> new LogWitnesses(run).find();
                    case Txn _ -> new TxnWitnesses(run).find();
                    default -> Stream.empty();
                };
        Stream<Witness> general =
                evidence.getLast().reply().stream().map(reply -> new Witness.Miscomputed("", List.of(reply)));
        return Stream.concat(specific, general).toList();
    }

    /** Returns the value that an operation wrote, if it is a number and the client sent the request. */
    static Optional<Written> written(EventGraph graph, TracedOperation writer, Object key, Object value) {
        if (!(value instanceof Long number) || writer.requests().isEmpty()) {
            return Optional.empty();
        }
        TracedMessage request = writer.requests().getFirst();
        return Optional.of(new Written(new Literal(graph, request, key, number, "value"), request));
    }

    /** Combines a written value with the reply that a reader got. */
    static <W extends Witness> Optional<W> between(
            Optional<Written> written, TracedOperation reader, BiFunction<Written, TracedMessage, W> kind) {
        return written.flatMap(value -> reader.reply().map(reply -> kind.apply(value, reply)));
    }

    static boolean precedes(TracedOperation first, TracedOperation second) {
        return first.completed()
                .filter(completed -> completed < second.invoked())
                .isPresent();
    }

    private Optional<? extends Witness> ofSet() {
        Object value = run.anomaly().evidence().value();
        Optional<Written> written = graph.operations().stream()
                .filter(operation -> operation.operation().action().equals(new SetAction.Broadcast(value))
                        || operation.operation().action().equals(new SetAction.Add(value)))
                .findFirst()
                .flatMap(writer -> written(graph, writer, null, value));
        boolean isRepeated = run.anomaly().type().equals("duplicated");
        return between(written, evidence.getLast(), isRepeated ? Witness.Repeated::new : Witness.Missing::new);
    }

    private Optional<Witness> ofIds() {
        return evidence.getFirst()
                .reply()
                .flatMap(first -> evidence.getLast()
                        .reply()
                        .map(second -> new Witness.Collision(
                                "id " + Words.content(first.body().path("id")), first, second)));
    }

    private Stream<Witness> ofCounter() {
        List<TracedOperation> adds = graph.operations().stream()
                .filter(operation ->
                        amount(operation) != 0 && !operation.requests().isEmpty())
                .toList();
        List<Long> amounts = adds.stream().map(Witnesses::amount).toList();
        List<Witness> witnesses = new ArrayList<>();
        if (Addend.areDistinct(amounts)) {
            for (TracedOperation add : adds) {
                ofAdd(add, new Addend(memory, amount(add), amounts)).ifPresent(witnesses::add);
            }
            witnesses.sort(Comparator.comparing(witness -> witness instanceof Witness.Missing));
        }
        evidence.getLast().reply().map(Witness.WrongSum::new).ifPresent(witnesses::add);
        return witnesses.stream();
    }

    private Optional<? extends Witness> ofAdd(TracedOperation add, Addend addend) {
        Optional<Written> written =
                Optional.of(new Written(addend, add.requests().getFirst()));
        for (TracedOperation read : evidence) {
            int times = timesIn(read, addend);
            if (times > 1) {
                return between(written, read, Witness.Repeated::new);
            }
            if (times == 1 && add.operation().isRefused()) {
                return between(written, read, Witness.Leaked::new);
            }
            boolean isFinal =
                    read.operation().invocation().index() >= graph.history().finalPhase();
            boolean isDue = add.operation().isOk()
                    && precedes(add, read)
                    && (isFinal || add.client().equals(read.client()));
            boolean wasSeen = graph.operations().stream()
                    .filter(other ->
                            evidence.contains(other) || other.client().equals(read.client()) && precedes(other, read))
                    .anyMatch(other -> timesIn(other, addend) > 0);
            if (times == 0 && (isDue || wasSeen)) {
                return between(written, read, Witness.Missing::new);
            }
        }
        return Optional.empty();
    }

    /** Returns how many times a read includes an add, or -1 if that is unknown. */
    private static int timesIn(TracedOperation read, Addend addend) {
        return read.operation().action() instanceof CounterAction.Read(Long sum) && sum != null
                ? addend.timesIn(sum).orElse(-1)
                : -1;
    }

    private static long amount(TracedOperation operation) {
        return operation.operation().action() instanceof CounterAction.Add(long amount) ? amount : 0;
    }

    /** The operation saw a value that only a failed write had, or else it missed the last write before it. */
    private Optional<? extends Witness> ofRegister() {
        TracedOperation misfit = evidence.getFirst();
        KvAction action = (KvAction) misfit.operation().action();
        Object seen = action instanceof KvAction.Cas(var cas)
                ? cas.value().from()
                : action.value().value();
        List<TracedOperation> writers = graph.operations().reversed().stream()
                .filter(other ->
                        other != misfit && other.invoked() < misfit.completed().orElse(0))
                .filter(other -> ((KvAction) other.operation().action()).key().equals(action.key()))
                .filter(other -> newValue(other) != null)
                .toList();
        List<TracedOperation> sources = writers.stream()
                .filter(writer -> misfit.operation().isOk() && newValue(writer).equals(seen))
                .toList();
        if (!sources.isEmpty()
                && sources.stream().allMatch(source -> source.operation().isFailed())) {
            return between(written(graph, sources.getFirst(), action.key(), seen), misfit, Witness.Leaked::new);
        }
        return writers.stream()
                .filter(writer -> !writer.operation().isFailed() && !sources.contains(writer))
                .max(Comparator.comparing(
                                (TracedOperation writer) -> writer.operation().isOk())
                        .thenComparing(writer -> precedes(writer, misfit))
                        .thenComparing(writer -> writer.completed().orElse(0)))
                .flatMap(writer ->
                        between(written(graph, writer, action.key(), newValue(writer)), misfit, Witness.Missing::new));
    }

    private static Object newValue(TracedOperation operation) {
        return switch (operation.operation().action()) {
            case KvAction.Write(var write) -> write.value();
            case KvAction.Cas(var cas) -> cas.value().to();
            default -> null;
        };
    }
}
