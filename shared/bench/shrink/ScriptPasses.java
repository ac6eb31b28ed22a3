package bench.shrink;

import bench.run.Script;
import bench.run.Script.Cue;
import bench.run.Trial;
import bench.workload.Workload;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** The passes that propose fewer or simpler client operations. */
final class ScriptPasses {
    /** Passes that try many seeds for each operation wait until the script is this short. */
    private static final int FEW_OPERATIONS = 10;

    /** Longer than an operation that does not wait, and not round, so that it does not coincide with timers. */
    private static final Duration GAP = Duration.ofMillis(1070);

    private final SmallestFailure smallest;
    private int operationsInLastRound = Integer.MAX_VALUE;

    ScriptPasses(SmallestFailure smallest) {
        this.smallest = smallest;
    }

    /** Replaces the workload's generator by a script of what the clients did. The other passes need that to succeed. */
    boolean recordOperations() {
        var history = smallest.failure().outcome().history();
        Trial withinTimeLimit = smallest.trial().with(Script.of(history, smallest.options()));
        return smallest.proposeWithSeeds(withinTimeLimit, SizePasses.MAX_SEEDS)
                || smallest.propose(smallest.trial().with(Script.ofMainPhase(history, smallest.options())));
    }

    void dropOperations() {
        DeltaDebugging.minimize(smallest.cues(), cues -> smallest.propose(withCues(cues)));
    }

    /** This is expensive, and seldom finds more unless the script has become shorter since the last round. */
    void dropOperationsWithOtherSeeds() {
        int operations = smallest.cues().size();
        if (operations < operationsInLastRound && operations <= FEW_OPERATIONS) {
            DeltaDebugging.minimize(smallest.cues(), cues -> smallest.proposeWithSeeds(withCues(cues)));
        }
        operationsInLastRound = smallest.cues().size();
    }

    /** If the run still fails when no operations overlap, the reader need not look for a race. */
    void separateOperations() {
        Trial separated = oneAfterAnother(smallest.trial(), script());
        int operations = smallest.cues().size();
        if (operations > 1
                && operations <= FEW_OPERATIONS
                && !separated.script().equals(smallest.trial().script())) {
            smallest.proposeWithSeeds(separated);
        }
    }

    static Trial oneAfterAnother(Trial trial, Script script) {
        var cues = new ArrayList<Cue>();
        for (Cue cue : script.cues()) {
            cues.add(new Cue(cues.size() * GAP.toNanos(), cue.thread(), cue.action()));
        }
        return trial.withoutSchedule()
                .with(SizePasses.lasting(trial.options(), GAP.multipliedBy(cues.size())))
                .with(new Script(cues));
    }

    /** Replaces each action by the simplest form with which the run still fails. */
    void simplifyActions() {
        for (int i = 0; i < smallest.cues().size(); i++) {
            simplifyAction(smallest.trial().workload(), i);
        }
    }

    private <A> void simplifyAction(Workload<A> workload, int index) {
        Set<A> tried = new HashSet<>(); // A workload's simplifications may go in a circle.
        boolean isSimplified;
        do {
            A current = new Script(List.of(smallest.cues().get(index)))
                    .actions(workload)
                    .getFirst();
            tried.add(current);
            isSimplified = workload.simplify(current).stream()
                    .filter(action -> !tried.contains(action))
                    .anyMatch(action -> smallest.proposeWithSeeds(withAction(index, action)));
        } while (isSimplified);
    }

    void startAtZero() {
        List<Cue> cues = smallest.cues();
        long startNanos = cues.isEmpty() ? 0 : cues.getFirst().timeNanos();
        if (startNanos > 0) {
            smallest.proposeWithSeeds(withCues(cues.stream()
                    .map(cue -> new Cue(cue.timeNanos() - startNanos, cue.thread(), cue.action()))
                    .toList()));
        }
    }

    /** Gives the operations values that a reader can tell from each other, or at least from counts and offsets. */
    void renumberValues() {
        renumberValues(smallest.trial().workload());
    }

    private <A> void renumberValues(Workload<A> workload) {
        List<A> actions = script().actions(workload);
        if (!proposeActions(workload.withDistinctValues(actions))) {
            proposeActions(actions.stream().map(workload::withRecognisableValue).toList());
        }
    }

    private boolean proposeActions(List<?> actions) {
        Script changed = script().withActions(actions);
        return changed.equals(script()) || smallest.propose(smallest.trial().with(changed));
    }

    private Script script() {
        return smallest.trial().script().orElseThrow();
    }

    private Trial withAction(int index, Object action) {
        var cues = new ArrayList<>(smallest.cues());
        cues.set(index, new Cue(cues.get(index).timeNanos(), cues.get(index).thread(), action));
        return withCues(cues);
    }

    private Trial withCues(List<Cue> cues) {
        return smallest.trial().with(new Script(cues));
    }
}
