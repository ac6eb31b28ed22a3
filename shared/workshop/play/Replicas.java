package workshop.play;

import bench.check.Replay;
import bench.checker.Anomaly;
import bench.run.Outcome;
import bench.run.Preview;
import bench.run.Verdict;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import sim.event.Event;
import sim.fault.NodeChange;

/**
 * Compares a service's fields among its replicas at the end of a judged run. The library compares states only at
 * snapshots, which a few requests do not reach.
 */
final class Replicas {
    private static final String COMMIT_INDEX = "commitIndex";

    private static final String USUAL_CAUSES = "Usually a handler reads the wall clock instead of now(), or uses"
            + " randomness, or a snapshot lacks the field. A field that is no part of the state must be transient.";

    /** @param fields the trace's text of each of the node's fields, by name */
    private record Replica(String id, Map<String, Object> fields) {
        long commitIndex() {
            return Long.parseLong(fields.getOrDefault(COMMIT_INDEX, 0).toString());
        }

        String describe(String field) {
            return id + " has " + Objects.toString(fields.get(field), "nothing");
        }
    }

    private Replicas() {}

    /** Returns the run, which fails if a handler threw or the replicas differ. It is vacuous if one lags behind. */
    static Replay compared(Replay replay, List<String> stateFields) {
        if (replay.verdict() == Verdict.FAIL || replay.run().wasStopped()) {
            return replay;
        }
        Preview run = replay.run();
        Outcome outcome = judge(replay, stateFields);
        return new Replay(
                replay.trial(),
                new Preview(outcome, run.originNanos(), run.setUpNanos(), run.endNanos(), false),
                replay.trace());
    }

    private static Outcome judge(Replay replay, List<String> stateFields) {
        Outcome outcome = replay.run().outcome();
        for (Event event : replay.trace().events()) {
            if (event instanceof Event.Threw threw && threw.errorCode().isEmpty()) {
                return outcome.withOnly(List.of(Anomaly.fails("exception", 1, describe(threw))));
            }
        }
        if (replay.trace().events().stream().anyMatch(Event.Unseen.class::isInstance)) {
            return outcome.vacuous("the state is too large to record, so the replicas cannot be compared");
        }
        List<Replica> replicas = atEnd(replay);
        long index = replicas.stream().mapToLong(Replica::commitIndex).max().orElse(0);
        List<Replica> current =
                replicas.stream().filter(each -> each.commitIndex() == index).toList();
        Optional<String> difference = current.stream()
                .flatMap(other -> difference(current.getFirst(), other, stateFields).stream())
                .findFirst();
        if (difference.isPresent()) {
            String text = "after entry " + index + " of the log, the replicas differ in " + difference.get() + ". ";
            return outcome.with(Anomaly.fails("diverged", 1, text + USUAL_CAUSES));
        }
        if (replicas.size() < 2) {
            return outcome.vacuous("there are no two replicas to compare");
        }
        return replicas.stream()
                .filter(each -> each.commitIndex() < index)
                .findFirst()
                .map(behind -> outcome.vacuous(behind.id() + " has not caught up, so it cannot be compared"))
                .orElse(outcome);
    }

    private static String describe(Event.Threw threw) {
        String place = threw.frames().isEmpty() ? "" : " at " + threw.frames().getFirst();
        return threw.node() + " threw " + threw.type() + place + ". To refuse a request, throw an RpcError.";
    }

    private static Optional<String> difference(Replica one, Replica other, List<String> stateFields) {
        return Stream.concat(one.fields().keySet().stream(), other.fields().keySet().stream())
                .filter(name -> stateFields.stream().anyMatch(field -> isWithin(name, field)))
                .filter(name ->
                        !Objects.equals(one.fields().get(name), other.fields().get(name)))
                .min(Comparator.naturalOrder())
                .map(name -> name + ": " + one.describe(name) + ", but " + other.describe(name));
    }

    private static boolean isWithin(String name, String field) {
        return name.equals(field) || name.startsWith(field + ".") || name.startsWith(field + "[");
    }

    /** Leaves out the nodes that were retired, and those that were added, which are no members of the Raft group. */
    private static List<Replica> atEnd(Replay replay) {
        var replicas = new TreeMap<String, Replica>();
        replay.trial().options().nodeIds().forEach(id -> replicas.put(id, started(id, replay)));
        for (Event event : replay.trace().events()) {
            switch (event) {
                case Event.Changed change
                when replicas.containsKey(change.node()) ->
                    replicas.get(change.node()).fields().compute(change.field(), (_, _) -> change.after());
                case Event.Began began
                when began.act().effect() instanceof NodeChange(NodeChange.Kind kind, String id)
                        && kind == NodeChange.Kind.RETIRE -> replicas.remove(id);
                case Event.Began began ->
                    replicas.replaceAll((id, old) -> began.act().effect().crashes(id) ? started(id, replay) : old);
                default -> {}
            }
        }
        return List.copyOf(replicas.values());
    }

    private static Replica started(String id, Replay replay) {
        var fields = new HashMap<String, Object>();
        replay.trace().initialFields().stream()
                .filter(field -> field.node().equals(id))
                .forEach(field -> fields.put(field.field(), field.after()));
        return new Replica(id, fields);
    }
}
