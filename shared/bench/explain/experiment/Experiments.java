package bench.explain.experiment;

import bench.explain.finding.Premise;
import bench.explain.graph.EventGraph;
import bench.explain.graph.FailedRun;
import bench.explain.graph.FaultPhrases;
import bench.explain.graph.Phrases;
import bench.explain.graph.TracedOperation;
import bench.run.Failure;
import bench.run.Outcome;
import bench.run.Script;
import bench.run.Trial;
import bench.run.Verdict;
import bench.shrink.Shrinker;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.LongStream;
import sim.event.Recorder;
import sim.explore.Mishap;
import text.Plural;

/**
 * Tests what a failure needs by removing it and running again: the faults, a store's stale values, or the overlap of
 * client operations.
 */
public record Experiments(Failure failure, FailedRun run, Replays replays) {
    /** A change to a run also shifts its timing, so one passing seed could be luck. */
    private static final int SEEDS = 5;

    /** Larger runs take too long to repeat on several seeds. */
    private static final int MAX_MESSAGES_FOR_MORE_SEEDS = 20_000;

    private static final Set<String> STALE_STORES = Set.of("seq-kv", "lww-kv");

    /** Tests the premise of a suspected cause. Returns nothing if the run allows no test with a clear result. */
    public Optional<Experiment> test(Premise premise) {
        try {
            return switch (premise) {
                case NONE -> Optional.empty();
                case FAULT -> withoutFaults();
                case STALE_STORE -> withCurrentStores();
                case RACE -> withoutOverlap();
            };
        } catch (Shrinker.Abandoned _) {
            return Optional.empty();
        }
    }

    private Optional<Experiment> withoutFaults() {
        var faults = run.graph().effectiveFaults();
        if (faults.isEmpty()) {
            return Optional.empty();
        }
        var nouns = faults.stream()
                .map(act -> FaultPhrases.noun(act.fault()))
                .distinct()
                .toList();
        var removed = nouns.size() > 1 ? "faults" : Plural.noun(faults.size(), nouns.getFirst());
        return repeat(Shrinker.withoutFaults(failure.trial()), "without the " + removed);
    }

    private Optional<Experiment> withCurrentStores() {
        var stores = run.graph().messages().stream()
                .map(message -> message.dest())
                .filter(STALE_STORES::contains)
                .distinct()
                .toList();
        if (stores.isEmpty() || failure.trial().areStoresCurrent()) {
            return Optional.empty();
        }
        var condition = "when reads of " + Phrases.list(stores) + " are never stale";
        return repeat(failure.trial().withCurrentStores(), condition);
    }

    private Optional<Experiment> withoutOverlap() {
        var trial = failure.trial();
        boolean hasMishap = trial.schedule()
                .filter(schedule -> !(schedule.mishap() instanceof Mishap.None))
                .isPresent();
        if (trial.script().isEmpty() || hasMishap || !hasOverlap(run.graph())) {
            return Optional.empty();
        }
        Script script = trial.script().get();
        return repeat(Shrinker.oneAfterAnother(trial, script), "when the operations do not overlap");
    }

    private static boolean hasOverlap(EventGraph graph) {
        int busyUntil = -1;
        for (TracedOperation operation : graph.mainOperations()) {
            if (operation.invoked() < busyUntil) {
                return true;
            }
            busyUntil = operation.completed().orElse(Integer.MAX_VALUE);
        }
        return false;
    }

    /** Returns nothing if the changed run fails in another way, since that neither confirms nor refutes anything. */
    private Optional<Experiment> repeat(Trial changed, String condition) {
        boolean isSmall = failure.outcome().stats().allMessages() <= MAX_MESSAGES_FOR_MORE_SEEDS;
        int seeds = isSmall && changed.schedule().isEmpty() ? SEEDS : 1;
        List<Outcome> outcomes = LongStream.range(0, seeds)
                .mapToObj(offset -> replays.runUnlessStopped(changed, failure.seed() + offset, Recorder.NONE))
                .toList();
        if (outcomes.stream().anyMatch(outcome -> outcome.failsFor(run.anomaly().type()))) {
            return Optional.of(new Experiment(false, "The failure can also occur " + condition + "."));
        }
        if (outcomes.stream().anyMatch(outcome -> outcome.verdict() == Verdict.FAIL)) {
            return Optional.empty();
        }
        return Optional.of(new Experiment(true, "This run passes " + condition + "."));
    }
}
