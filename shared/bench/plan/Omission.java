package bench.plan;

import bench.run.Stage;
import bench.run.Stages;
import bench.run.Strictness;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Says whether a request asks for less than a plain check. Only then may its plan lack any run of one. */
public final class Omission {
    private Omission() {}

    /** Returns the options that make the request name its own runs. More seeds, limits and faults are not among them. */
    static List<String> causes(PlanRequest request) {
        var causes = new ArrayList<String>();
        if (request.mode().isWorkshop()) {
            return causes;
        }
        causes.addAll(request.options().reshaping());
        if (!request.trials().getFirst().options().nodeNames().isEmpty()) {
            causes.add("--nodes");
        }
        if (request.strictness() == Strictness.OFFICIAL) {
            causes.add("--official");
        }
        if (request.mode() == Mode.STRESS) {
            causes.add(StressRuns.OPTION);
        }
        if (request.seeds() instanceof SeedChoice.Listed) {
            causes.add("--seed");
        } else if (request.seeds() instanceof SeedChoice.First(int count) && isFew(count, request)) {
            causes.add("--seeds (or --test-count) " + count);
        }
        return causes;
    }

    /** In real time the default may be a single seed, but a user who asks for one wants just that run. */
    private static boolean isFew(int seeds, PlanRequest request) {
        var planner = new Planner(request);
        return seeds == 1 || seeds < planner.defaultCount(planner.mainRow(), request.options());
    }

    /** Returns the line with which a pass says what it left out, and how to get it. */
    public static Optional<String> note(PlanRequest request) {
        Optional<Stage> stage = request.stage();
        if (stage.isEmpty()) {
            return withoutStage(request);
        }
        List<String> causes = causes(request);
        if (causes.isEmpty() || Stages.find(stage.get().id()).isEmpty()) {
            return Optional.empty();
        }
        return Optional.of("left out: the small runs and the rest of a plain check. To get them, remove "
                + String.join(", ", causes));
    }

    private static Optional<String> withoutStage(PlanRequest request) {
        String workload = request.trials().getFirst().workload().name();
        List<String> stages = Stage.ALL.stream()
                .map(Stage::id)
                .filter(id -> Stage.workloadOf(id).name().equals(workload))
                .toList();
        if (stages.isEmpty()) {
            return Optional.empty();
        }
        return Optional.of("left out: a stage's rules and other runs. To get them, replace the options with a stage: "
                + String.join(", ", stages));
    }
}
