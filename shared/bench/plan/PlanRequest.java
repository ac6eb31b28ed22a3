package bench.plan;

import bench.run.RunOptions;
import bench.run.Stage;
import bench.run.Strictness;
import bench.run.Trial;
import java.util.List;
import java.util.Optional;

/** All that the choice of runs depends on. */
public interface PlanRequest {
    Optional<Stage> stage();

    /** Returns the options that the user or the exercise gave. */
    RunOptions options();

    /** Returns the official runs, with {@link #options} applied. */
    List<Trial> trials();

    /** Returns the official runs with these options instead, as far as the node can be run that way. */
    List<Trial> trials(RunOptions selected);

    Mode mode();

    SeedChoice seeds();

    /** Whether the caller has added limits to the official run. */
    boolean hasLimits();

    boolean isSimulated();

    /** Returns how many runs may be in progress at the same time. */
    int parallelism();

    default Strictness strictness() {
        return trials().getFirst().strictness();
    }
}
