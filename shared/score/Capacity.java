package score;

import bench.check.CheckRequest;
import bench.check.Checks;
import bench.check.ProcessRunner;
import bench.check.Subject;
import bench.check.Target;
import bench.plan.SeedChoice;
import bench.run.Outcome;
import bench.run.Stage;
import java.nio.file.Path;
import java.util.List;

/**
 * What the nodes of a stage can do, as processes: clients ask anew as soon as they are answered. The bench asks, carries and
 * judges on the same processors, so this is a measure for comparing.
 *
 * @param outcome whether the answers were right, too
 * @param operationsPerSecond those that succeeded
 */
public record Capacity(Outcome outcome, double operationsPerSecond) {
    private static final int SECONDS = 10;

    /** What makes a stage's first official run one without pauses. */
    public static final List<String> DEMAND =
            List.of("--rate", "100000", "--concurrency", "16n", "--time-limit", String.valueOf(SECONDS));

    /** @param command starts a node */
    public static Capacity of(List<String> command, Stage stage) {
        var trial = stage.runs().getFirst().with(DEMAND);
        var subject = new Subject(Target.of(Path.of(command.getFirst())), ProcessRunner.untraced(command));
        var outcome = Checks.run(CheckRequest.exactly(subject, List.of(trial), SeedChoice.only(1)))
                .measured()
                .getFirst();
        return new Capacity(outcome.withoutHistory(), (double) outcome.stats().oks() / SECONDS);
    }
}
