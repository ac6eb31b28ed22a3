package bench.run;

import bench.steps.StepRule;
import bench.task.Conditions;
import bench.task.Rule;
import bench.task.Task;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import sim.fault.Fault;

/** Declares a {@link Stage}. By default a plain {@code check} runs it, and it must survive the standard faults. */
public final class StageBuilder {
    private final String id;
    private final String title;
    private final List<Stage.Official> runs = new ArrayList<>();
    private final Set<Fault> faults = EnumSet.copyOf(Fault.STANDARD);
    private Optional<Task> task = Optional.empty();
    private Optional<Excuse> excuse = Optional.empty();
    private boolean isOptional;
    private Optional<Stage.Tuning> tuning = Optional.empty();
    private Optional<StageRuns> stressRuns = Optional.empty();

    public StageBuilder(String id, String title) {
        this.id = id;
        this.title = title;
    }

    /** Adds an official run, from Maelstrom's command line. */
    public StageBuilder run(String arguments) {
        return run(arguments, Limits.NONE);
    }

    StageBuilder run(String arguments, Limits limits) {
        runs.add(new Stage.Official(arguments, limits));
        return this;
    }

    /** @param stepRulesOf the stages whose chapters introduce the rules by which each step is judged */
    StageBuilder task(Conditions conditions, List<Rule> rules, String... stepRulesOf) {
        task = Optional.of(new Task(id, conditions, rules, StepRule.introducedBy(List.of(stepRulesOf))));
        return this;
    }

    StageBuilder excusedBy(Excuse reason) {
        excuse = Optional.of(reason);
        faults.removeAll(reason.faults());
        return this;
    }

    StageBuilder alsoSurviving(Fault fault) {
        faults.add(fault);
        return this;
    }

    StageBuilder optional() {
        isOptional = true;
        return this;
    }

    /** See {@link Stage.Tuning}. */
    StageBuilder tuned(int officialSeeds, RunBudget budget, List<Race> races, String longRun) {
        tuning = Optional.of(new Stage.Tuning(officialSeeds, budget, races, longRun));
        return this;
    }

    StageBuilder stressedBy(StageRuns series) {
        stressRuns = Optional.of(series);
        return this;
    }

    public Stage build() {
        Set<Fault> toSurvive = Collections.unmodifiableSet(EnumSet.copyOf(faults));
        return new Stage(id, title, List.copyOf(runs), task, excuse, toSurvive, isOptional, tuning, stressRuns);
    }
}
