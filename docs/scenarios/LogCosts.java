package scenarios;

import bench.check.CheckRequest;
import bench.check.Checks;
import bench.check.Subject;
import bench.plan.SeedChoice;
import bench.run.Stage;
import bench.run.Trial;
import bench.source.SourceProblem;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import score.Figure;
import score.Samples;

/** Measures the availability of stage 5c's logs. The page "Choosing a design" describes the method. */
final class LogCosts {
    private static final List<String> PARTITIONS =
            List.of("--nemesis", "partition", "--nemesis-interval", "4", "--rate", "100");
    private static final int SEEDS = 3;

    private LogCosts() {}

    static List<List<String>> underPartitions() throws SourceProblem {
        return List.of(
                List.of("design, under partitions", "succeeded (%)", "operations", "max lag (ms)"),
                row("Watermark", "variants/5c-watermark"),
                row("Journal", "variants/5c-journal"),
                row("Majority", "variants/5c-majority"),
                row("Owners", "variants/5c-owners"),
                row("Cached log", "5c"));
    }

    private static List<String> row(String design, String name) throws SourceProblem {
        Map<Figure, Double> figures = measure(Costs.file(name));
        return List.of(design, Figure.OK.cell(figures), Figure.OPS.cell(figures), Figure.LAG.cell(figures));
    }

    private static Map<Figure, Double> measure(Path file) throws SourceProblem {
        Trial trial = Stage.find("5c").orElseThrow().runs().getFirst().with(PARTITIONS);
        var request = CheckRequest.exactly(Subject.simulated(file), List.of(trial), new SeedChoice.First(SEEDS));
        return Samples.of(Checks.run(request).measured()).figures();
    }
}
