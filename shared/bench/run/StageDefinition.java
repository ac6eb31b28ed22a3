package bench.run;

import bench.steps.StepRule;
import bench.task.Rule;
import bench.task.Task;
import java.util.List;
import java.util.function.UnaryOperator;
import sim.fault.Fault;

/**
 * All that the judge knows of one stage.
 *
 * @param stage its official runs, and the faults that it must survive
 */
public record StageDefinition(Stage stage, Task task) {
    static StageDefinition of(Stage stage, List<Rule> rules) {
        return new StageDefinition(stage, new Task(stage.id(), rules, List.of()));
    }

    /** Applies a method of {@link Stage}, such as {@link Stage#optional}. */
    StageDefinition refined(UnaryOperator<Stage> change) {
        return new StageDefinition(change.apply(stage), task);
    }

    StageDefinition excusedBy(Excuse excuse) {
        return refined(view -> view.excusedBy(excuse));
    }

    /** Judges each step by the rules that the chapters of these stages introduce. */
    StageDefinition withStepRulesOf(String... stages) {
        return new StageDefinition(
                stage, new Task(stage.id(), task.ownRules(), StepRule.introducedBy(List.of(stages))));
    }

    /** Returns a paragraph to go before the task's rules, on what the network may do in any run. It may be empty. */
    public String networkNote() {
        var note = new StringBuilder();
        if (stage.runs().getFirst().with(List.of()).options().nodeCount() > 1) {
            note.append("Even without faults, a message can overtake an earlier one between the same two nodes.\n");
        }
        if (stage.id().matches("3[b-e]|[456].?")) {
            note.append("Requests can come in bursts, and a message between nodes, or to or from a store, can be"
                            + " up to ")
                    .append(Fault.MAX_CONTENTION_DELAY.toMillis())
                    .append(" ms late.\n");
        }
        return note.isEmpty() ? "" : note + "\n";
    }
}
