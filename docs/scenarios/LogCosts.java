package scenarios;

import bench.check.CheckRequest;
import bench.check.Checks;
import bench.check.SeedChoice;
import bench.check.Subject;
import bench.report.Cost;
import bench.run.Stage;
import bench.run.Trial;
import bench.source.SourceProblem;
import java.util.List;
import java.util.Locale;

/** Measures the availability of chapter 5c's logs. The chapter describes the method. */
final class LogCosts {
    private static final List<String> PARTITIONS =
            List.of("--nemesis", "partition", "--nemesis-interval", "4", "--rate", "100");
    private static final int SEEDS = 3;

    private LogCosts() {}

    static List<String> underPartitions() throws SourceProblem {
        return List.of(
                "|design, under partitions |succeeded (%) |operations |max lag (ms)",
                row("Watermark: this chapter's solution", "5c"),
                row("Acknowledged by a majority", "variants/5c-majority"),
                row("One owner per key: stage 5b's solution", "5b"));
    }

    private static String row(String design, String name) throws SourceProblem {
        Trial trial = Stage.find("5c").orElseThrow().runs().getFirst().with(PARTITIONS);
        var request =
                CheckRequest.exactly(Subject.simulated(Costs.file(name)), List.of(trial), new SeedChoice.First(SEEDS));
        Cost cost = Cost.of(Checks.run(request).measured());
        return String.format(
                Locale.ROOT, "|%s |%.1f |%.0f |%.0f", design, 100 * cost.okFraction(), cost.ops(), cost.worstLagMs());
    }
}
