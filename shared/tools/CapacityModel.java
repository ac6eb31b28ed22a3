package tools;

import bench.check.CheckRequest;
import bench.check.Checks;
import bench.check.Subject;
import bench.plan.SeedChoice;
import bench.run.Arguments;
import bench.run.LoadStats;
import bench.run.Outcome;
import bench.run.Stage;
import bench.run.Trial;
import bench.source.SourceProblem;
import bench.support.Grid;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import score.Capacity;

/** Predicts a {@link Capacity} in the simulator, with the same clients and with one service time for all nodes. */
record CapacityModel(Stage stage, double serviceMillis) {
    private static final int SECONDS = 2;
    private static final int CALIBRATION_STEPS = 3;
    private static final double MIN_SERVICE_MILLIS = 0.001;

    /** Returns the model in which the node in {@code file} serves about as many operations as it did as processes. */
    static CapacityModel calibrated(Stage stage, Path file, double realRate) throws SourceProblem {
        int nodes = stage.runs().getFirst().with(List.of()).options().nodeCount();
        var model = new CapacityModel(stage, 1e3 * nodes / realRate); // as if each operation were one message
        for (int step = 0; step < CALIBRATION_STEPS; step++) {
            model = new CapacityModel(stage, model.serviceMillis * model.operationsPerSecond(file) / realRate);
        }
        return model;
    }

    /** Returns the option that gives a run this model's service time. */
    List<String> option() {
        return List.of(Arguments.SERVICE_TIME, Grid.number("%.3f", Math.clamp(serviceMillis, MIN_SERVICE_MILLIS, 1e3)));
    }

    double operationsPerSecond(Path file) throws SourceProblem {
        var options = new ArrayList<>(Capacity.DEMAND);
        options.addAll(List.of("--time-limit", String.valueOf(SECONDS)));
        options.addAll(option());
        Trial trial = stage.runs().getFirst().with(options);
        Outcome outcome = Checks.run(CheckRequest.exactly(Subject.simulated(file), List.of(trial), SeedChoice.only(1)))
                .measured()
                .getFirst();
        return outcome.stats().load().orElse(null) instanceof LoadStats.ClosedLoop load
                ? (double) load.started() / SECONDS
                : 0;
    }
}
