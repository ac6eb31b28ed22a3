package bench.story;

import bench.checker.Anomaly;
import bench.checker.Anomaly.Severity;
import bench.checker.Evidence;
import bench.checker.set.SetAction;
import bench.explain.Explanation;
import bench.explain.Explanation.Shrunk;
import bench.history.History;
import bench.history.Op;
import bench.history.Operation;
import bench.run.Failure;
import bench.run.Outcome;
import bench.run.Simulation;
import bench.run.Symptom;
import bench.shrink.Shrinker;
import bench.story.cause.Diagnoses;
import bench.story.cause.Diagnosis;
import bench.story.facts.Account;
import bench.story.facts.Clues;
import bench.story.facts.Facts.Deed;
import bench.story.facts.Words;
import bench.trace.Event;
import bench.trace.Trace;
import bench.world.faults.Cut;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import node.Json;

/** Tells why a run failed. */
public final class Storyteller {
    private static final String UNKNOWN =
            "the cause is unknown: the run matches no known mistake. The timeline shows what happened.";

    private static final String UNSEEN =
            "the cause is unknown: the run was too large to trace the nodes' state, and their messages do not"
                    + " reveal it. The timeline shows what happened.";

    private static final String OF_THE_SOURCE = "the problem is in the source file, not in a particular run";

    /** Why nobody can tell of an anomaly, by its type. */
    private static final Map<String, String> UNTOLD = Map.of(
            Simulation.NOT_DETERMINISTIC,
            "the node is not deterministic, so the failing run cannot be replayed",
            Simulation.HAZARD,
            OF_THE_SOURCE,
            Simulation.JBANG_FAILS,
            OF_THE_SOURCE);

    private static final int MOST_EVENTS = 8;

    private Storyteller() {}

    /** Whether a run that failed is right, and only costs too much. */
    public static boolean isOfLimit(Outcome outcome) {
        return LimitStory.isOf(outcome.gravest().type());
    }

    /** Why there is no story to tell of a run that failed; empty where there is one. */
    public static Optional<String> whyNone(Outcome outcome) {
        var gravest = outcome.gravest();
        if (gravest.type().equals(Outcome.NODE_FAILURE)) {
            if (outcome.stats().invocations() == 0)
                return Optional.of("no client operation was recorded; see the line above");
            if (Symptom.of(gravest).orElse(null) instanceof Symptom.Runaway)
                return Optional.of("shrinking would repeat this slow failure many times; see the line above");
        }
        boolean isAlwaysTheSame =
                outcome.anomalies().stream().noneMatch(anomaly -> anomaly.type().equals(Simulation.NOT_DETERMINISTIC));
        return Optional.ofNullable(UNTOLD.get(isAlwaysTheSame ? gravest.type() : Simulation.NOT_DETERMINISTIC));
    }

    /**
     * @param subject what failed, for the headline
     * @param type of the anomaly that is to be explained
     * @param seed of the run that failed at first
     * @param shrunk the run to tell of
     * @param trace of that run
     * @param idle the same run without what clients did, if there is such a one
     * @param shrinker that found it
     * @param replay the command that tells the story again
     */
    public static Explanation tell(
            String subject,
            String type,
            long seed,
            Failure shrunk,
            Trace trace,
            Optional<Account> idle,
            Shrinker shrinker,
            String replay) {
        var anomaly = shrunk.outcome().anomalies().stream()
                .filter(found -> found.type().equals(type) && found.severity() == Severity.FAILS)
                .findFirst()
                .orElseThrow();
        var history = shrunk.outcome().history();
        var whole = new Account(asLoss(anomaly, history), history, trace, shrinker.isMinimal());
        var account = idle.map(whole::without).orElse(whole);
        var diagnosis = Diagnoses.of(account);
        var cited = diagnosis.map(Diagnosis::cited).orElseGet(() -> everything(account));
        var lines = new Narrator(account, cited).tell(MOST_EVENTS);
        return new Explanation(
                subject,
                type,
                seed,
                new Shrunk(
                        shrunk.trial().options().nodeCount(),
                        operations(shrunk),
                        faults(trace),
                        shrunk.seed(),
                        shrinker.runs(),
                        shrinker.isCutShort()),
                null,
                lines,
                diagnosis.map(Diagnosis::cause).orElse(null),
                diagnosis.map(Diagnosis::why).orElse(account.looksIntoNodes() ? UNKNOWN : UNSEEN),
                List.of(),
                diagnosis.map(found -> Culprits.of(account, found)).orElse(List.of()),
                List.of(),
                diagnosis.map(Diagnosis::advice).orElse(null),
                replay);
    }

    /** Where of two last reads of a set only one has a value, that is lost to the other. */
    private static Anomaly asLoss(Anomaly anomaly, History<?> history) {
        if (!anomaly.type().equals("diverged")) return anomaly;
        var found = anomaly.evidence();
        return history.operations().stream()
                .filter(Operation::isOk)
                .filter(operation -> switch (operation.action()) {
                    case SetAction.Broadcast(var value) -> value.equals(found.value());
                    case SetAction.Add(var value) -> value.equals(found.value());
                    default -> false;
                })
                .findFirst()
                .map(told -> new Anomaly(
                        "lost",
                        anomaly.count(),
                        anomaly.text(),
                        anomaly.severity(),
                        Evidence.of(
                                        told.invocation(),
                                        history.ops().get(found.lines().getLast()))
                                .ofValue(found.value())))
                .orElse(anomaly);
    }

    /** Where nobody knows what matters: all that happened since clients began. */
    private static Set<Integer> everything(Account account) {
        var positions = new TreeSet<Integer>();
        account.letters().stream()
                .filter(letter -> letter.isBetweenServers() && !letter.isAnswer())
                .map(letter -> account.repetitions(letter).getFirst())
                .forEach(letter -> positions.add(letter.position()));
        for (int position = 0; position < account.events().size(); position++)
            if (account.events().get(position) instanceof Event.Began) positions.add(position);
        account.losses().forEach(loss -> positions.add(loss.letter().position()));
        account.thrown().forEach(thrown -> positions.add(thrown.position()));
        account.changes().stream()
                .filter(change -> !List.of().equals(change.after())) // nothing is in it yet
                .forEach(change -> positions.add(change.position()));
        int began = account.deeds().stream().mapToInt(Deed::position).min().orElse(0);
        positions.removeIf(position -> position < began);
        account.deeds().stream()
                .filter(deed -> Clues.writes(deed) || account.evidence().contains(deed))
                .forEach(deed -> positions.add(deed.position()));
        return positions;
    }

    private static List<String> operations(Failure shrunk) {
        var counts = new TreeMap<String, Integer>();
        var history = shrunk.outcome().history();
        shrunk.trial()
                .script()
                .map(script -> script.cues().stream()
                        .map(cue -> Json.typeOf(cue.action().getClass())))
                .orElseGet(() -> history.ops().subList(0, history.finalPhase()).stream()
                        .filter(op -> op.type() == Op.Type.INVOKE)
                        .map(Op::f))
                .forEach(kind -> counts.merge(kind, 1, Integer::sum));
        return counted(counts);
    }

    /** Without cuts that no message met. */
    private static List<String> faults(Trace trace) {
        var counts = new TreeMap<String, Integer>();
        var met = trace.events().stream()
                .filter(Event.Lost.class::isInstance)
                .map(event -> ((Event.Lost) event).act())
                .collect(Collectors.toSet());
        for (var event : trace.events()) {
            if (event instanceof Event.Began began
                    && (!(began.act().effect() instanceof Cut) || met.contains(began.act())))
                counts.merge(Words.kind(began.act().fault()), 1, Integer::sum);
            if (event instanceof Event.Befell befell)
                counts.merge(Words.kind(befell.act().fault()), 1, Integer::sum);
        }
        return counted(counts);
    }

    private static List<String> counted(TreeMap<String, Integer> counts) {
        return counts.entrySet().stream()
                .map(entry -> entry.getValue() == 1
                        ? "1 " + entry.getKey()
                        : entry.getValue() + " " + Words.plural(entry.getKey()))
                .toList();
    }
}
