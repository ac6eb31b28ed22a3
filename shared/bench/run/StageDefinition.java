package bench.run;

import bench.steps.StepRule;
import bench.task.Conditions;
import bench.task.Rule;
import bench.task.Task;
import java.util.List;
import java.util.function.UnaryOperator;

/**
 * All that the judge knows of one stage.
 *
 * @param stage its official runs, and the faults of {@code --faults all}
 */
public record StageDefinition(Stage stage, Task task, Conditions conditions) {
    static StageDefinition of(Stage stage, Conditions conditions, List<Rule> rules) {
        return new StageDefinition(stage, new Task(stage.id(), rules, List.of()), conditions);
    }

    /** Applies a method of {@link Stage}, such as {@link Stage#optional}. */
    StageDefinition refined(UnaryOperator<Stage> change) {
        return new StageDefinition(change.apply(stage), task, conditions);
    }

    StageDefinition excusedBy(Excuse excuse) {
        return refined(view -> view.excusedBy(excuse));
    }

    /** Judges each step by the rules that the chapters of these stages introduce. */
    StageDefinition withStepRulesOf(String... stages) {
        return new StageDefinition(
                stage, new Task(stage.id(), task.ownRules(), StepRule.introducedBy(List.of(stages))), conditions);
    }

    /** The last one has the stage's partitions, if there are any. */
    public Trial lastOfficialRun() {
        return stage.runs().getLast().with(List.of());
    }

    /** Returns the AsciiDoc list that goes before the task's rules. */
    public String conditionsText() {
        return conditions.asList(lastOfficialRun().options()) + "\n";
    }
}
