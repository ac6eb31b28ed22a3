package bench.plan;

import bench.run.Stage;
import bench.run.Strictness;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Says whether a request asks for less than a plain check. Only then may its plan lack any run of one. */
public final class Omission {
    private static final String SEEDS = "--seeds (or --test-count) ";

    private Omission() {}

    /** Returns the options with which a request names its own runs. Seeds, limits, rules and faults are not among them. */
    static List<String> namingOptions(PlanRequest request) {
        var naming = new ArrayList<String>();
        if (request.mode() == Mode.EXERCISE) {
            return naming;
        }
        naming.addAll(request.options().reshaping());
        if (!request.trials().getFirst().options().nodeNames().isEmpty()) {
            naming.add("--nodes");
        }
        if (request.strictness() == Strictness.OFFICIAL) {
            naming.add("--official");
        }
        if (request.mode() == Mode.STRESS) {
            naming.add(StressRuns.OPTION);
        }
        if (request.seeds() instanceof SeedChoice.Listed) {
            naming.add("--seed");
        } else if (request.seeds().equals(new SeedChoice.First(1))) {
            naming.add(SEEDS + 1);
        }
        return naming;
    }

    /** Returns the line with which a pass says what it left out, and how to get it. */
    public static Optional<String> note(PlanRequest request) {
        Optional<Stage> stage = request.stage();
        if (stage.isEmpty()) {
            return withoutStage(request);
        }
        List<String> causes = namingOptions(request);
        if (request.seeds() instanceof SeedChoice.First(int count) && count > 1 && new Planner(request).hasFewSeeds()) {
            causes.add(SEEDS + count);
        }
        if (causes.isEmpty() || stage.get().task().isEmpty()) {
            return Optional.empty();
        }
        return Optional.of("left out: the small runs and the rest of a plain check. To get them, remove "
                + String.join(", ", causes));
    }

    private static Optional<String> withoutStage(PlanRequest request) {
        String workload = request.trials().getFirst().workload().name();
        List<String> stages = Stage.ALL.stream()
                .filter(stage -> stage.workload().name().equals(workload))
                .map(Stage::id)
                .toList();
        if (stages.isEmpty()) {
            return Optional.empty();
        }
        return Optional.of("left out: a stage's rules and other runs. To get them, replace the options with a stage: "
                + String.join(", ", stages));
    }
}
