package bench.shrink;

import bench.run.Schedule;
import bench.run.Script;
import bench.run.Trial;
import java.util.List;
import java.util.stream.IntStream;
import sim.explore.Mishap;

/** The passes for a run in which a {@link Schedule} decides what happens when. */
record SchedulePasses(SmallestFailure smallest) {
    /** Writes the operations that the seed drew into a script. The other passes need that to succeed. */
    boolean recordOperations() {
        Trial trial = smallest.trial();
        long seed = smallest.failure().seed();
        Script script =
                Script.draw(trial.workload(), trial.options(), seed, schedule().operations());
        return smallest.propose(trial.with(script));
    }

    /** Drops the last operations first, because everything before them stays as it was. */
    void dropOperations() {
        DeltaDebugging.minimize(
                smallest.cues().reversed(),
                cues -> proposeWithEarlierChoices(smallest.trial().with(new Script(cues.reversed()))));
    }

    void dropMishap() {
        if (!(schedule().mishap() instanceof Mishap.None)) {
            proposeWithEarlierChoices(smallest.trial().with(schedule().with(new Mishap.None())));
        }
    }

    void dropChoices() {
        Schedule schedule = schedule();
        DeltaDebugging.minimize(
                schedule.unusual(), kept -> smallest.propose(smallest.trial().with(schedule.usualBut(kept))));
    }

    /** A run with less in it reaches the choices that matter after fewer steps. */
    private boolean proposeWithEarlierChoices(Trial trial) {
        Schedule schedule = trial.schedule().orElseThrow();
        List<Integer> choices = schedule.choices();
        return IntStream.rangeClosed(0, choices.size())
                .mapToObj(skipped -> schedule.with(choices.subList(skipped, choices.size())))
                .anyMatch(earlier -> smallest.propose(trial.with(earlier)));
    }

    private Schedule schedule() {
        return smallest.trial().schedule().orElseThrow();
    }
}
