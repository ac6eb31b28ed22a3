package cli;

import bench.check.NodeCheck;
import bench.check.SmallRuns;
import bench.check.StressRuns;
import bench.check.Target;
import bench.check.VariedRuns;
import bench.report.RunDescription;
import bench.report.StageResult;
import bench.run.Stage;
import bench.run.Strictness;
import bench.run.Trial;
import bench.support.UserError;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Option;

/** Decides whether {@code check} varies the settings of its runs by seed. */
final class Variation {
    @Option(
            names = StressRuns.OPTION,
            description = "Instead of the official runs, make 200 that vary the cluster's size, clients, latency and"
                    + " faults, and aim faults at awkward moments. Options that you give stay fixed.")
    private boolean stress;

    /**
     * What the command line says about the runs.
     *
     * @param given Maelstrom's options
     * @param namesSeeds whether it has {@code --seed}, {@code --seeds} or {@code --test-count}
     * @param controlsOrder whether it has {@code --search} or {@code --schedule}
     */
    record Request(List<String> given, Strictness strictness, boolean namesSeeds, boolean controlsOrder) {
        private boolean changesRuns() {
            return !given.isEmpty() || controlsOrder || strictness == Strictness.OFFICIAL;
        }
    }

    private Request request;

    /** Call this first. */
    void read(Request newRequest) {
        request = newRequest;
        if (stress && request.controlsOrder()) {
            throw new UserError("--stress draws runs at random, and --search and --schedule control the order of"
                    + " events. Use only one of them.");
        }
    }

    /** Returns the runs that replace the official ones, if any do. */
    Optional<VariedRuns> stressRuns(NodeCheck job) {
        boolean isDefault = job.target().stage().filter(Stage::isStressed).isPresent() && !request.changesRuns();
        if (!stress && !isDefault) {
            return Optional.empty();
        }
        var backend = job.simulated().isPresent() ? StressRuns.Backend.SIMULATOR : StressRuns.Backend.PROCESSES;
        return Optional.of(new StressRuns(job.target(), job.trials(), request.given(), backend));
    }

    /** Returns what the table does not say about stress runs, of which {@code decisive} is the one that failed. */
    static List<String> notes(StageResult result, Trial decisive) {
        if (decisive.stress().isEmpty()) {
            return List.of();
        }
        return List.of(
                result.failed()
                        ? "    seed " + result.firstFailingSeed() + " drew " + RunDescription.of(decisive)
                        : "    stress runs check safety and recovery, but not limits or availability");
    }

    /** Returns the runs that come first in a plain check of a learner's file. */
    Optional<VariedRuns> smallRuns(NodeCheck job) {
        Target target = job.target();
        boolean isPlain = !stress && !request.namesSeeds() && !request.changesRuns();
        boolean isLearners = job.simulated().isPresent() && target.stage().isPresent() && !target.isAnswer();
        return isPlain && isLearners
                ? Optional.of(new SmallRuns(target, List.of(), request.strictness()))
                : Optional.empty();
    }
}
