package score;

import static bench.support.Grid.number;

import bench.run.Stage;
import bench.support.Grid;
import bench.support.Shell;
import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * What was measured, stage by stage.
 *
 * @param seeds how many of each of a stage's runs
 * @param faultSeeds how many under each fault; a fifth as many of runs of more than 10,000 operations
 * @param deltas between two answers that were compared; null where none were
 */
public record Scores(
        int seeds,
        int faultSeeds,
        List<OfStage> stages,
        @JsonInclude(JsonInclude.Include.NON_NULL) Deltas deltas) implements Paper {
    public Scores(int seeds, int faultSeeds, List<OfStage> stages) {
        this(seeds, faultSeeds, stages, null);
    }

    /**
     * One stage's answers.
     *
     * @param rows ours first
     * @param published what cannot be measured again
     */
    public record OfStage(String stage, String title, String arguments, List<Row> rows, List<Published> published) {
        public static OfStage of(Stage stage, List<Row> rows) {
            return of(stage, List.of(), rows);
        }

        /** Published figures are from the official run, so they are left out if options change it. */
        public static OfStage of(Stage stage, List<String> options, List<Row> rows) {
            String arguments = (stage.runs().getFirst().arguments() + " " + Shell.portable(options)).strip();
            if (options.isEmpty()) {
                return new OfStage(stage.id(), stage.title(), arguments, rows, Published.of(stage.id()));
            }
            return new OfStage(
                    stage.id(), stage.title() + ", with " + Shell.portable(options), arguments, rows, List.of());
        }

        public Stream<Grid> grids() {
            return Stream.concat(Stream.of(figures(), tradeOffs()), Published.grid(stage, published));
        }

        private Grid figures() {
            var figures = new ArrayList<>(
                    Figure.comparedIn(rows.stream().map(Row::cost).toList()));
            figures.add(Figure.OPS);
            var header = new ArrayList<>(List.of("design"));
            figures.forEach(figure -> header.add(figure.label()));
            header.add("seeds");
            var lines = new ArrayList<List<String>>();
            for (Row row : rows) {
                var cells = new ArrayList<>(List.of(row.name()));
                figures.forEach(figure -> cells.add(row.samples().withoutNoise(figure, row.cellAmong(rows, figure))));
                cells.add(String.valueOf(row.samples().seeds()));
                lines.add(cells);
            }
            return new Grid(stage + ": " + title, header, lines);
        }

        private Grid tradeOffs() {
            return new Grid(
                    stage + ": verdicts and faults",
                    List.of("design", "verdict", "fails under", "durable", "lines", "x bound", "Pareto"),
                    rows.stream().map(OfStage::cells).toList());
        }

        private static List<String> cells(Row row) {
            return List.of(
                    row.name(),
                    row.verdictCell(),
                    failsUnder(row),
                    row.durability() == null ? "" : row.durability().words(),
                    String.valueOf(row.codeLines()),
                    overBound(row.cost().serverMsgsPerOp(), row.boundPerOp()),
                    row.isOnFront() ? "*" : "");
        }
    }

    /** Lists the faults that broke it. Empty if no faults were injected. */
    private static String failsUnder(Row row) {
        var harmless =
                Stream.concat(row.survived().stream(), row.unseen().stream()).toList();
        if (harmless.isEmpty()) {
            return row.failedUnder().isEmpty() ? "" : "all";
        }
        if (harmless.size() < row.failedUnder().size()) {
            return "all but " + String.join(", ", harmless);
        }
        return row.failedUnder().isEmpty() ? "none seen" : String.join(", ", row.failedUnder());
    }

    static String overBound(Cost.Spread serverMsgsPerOp, double boundPerOp) {
        return boundPerOp == 0 ? "" : number("%.1f x %.2g", serverMsgsPerOp.mean() / boundPerOp, boundPerOp);
    }

    @Override
    public String title() {
        return "Scores";
    }

    @Override
    public String body(Markup markup) {
        return Markup.join(
                stages.stream().flatMap(OfStage::grids).map(markup::section).toList());
    }

    @Override
    public String legend() {
        return """
            Each official run uses %d seeds or more. Each fault is added to the stage's last run, with up to %d seeds.
            Figures are from the first run. To learn whether two designs really differ, name them with --compare.
            Client wait: the time until a reply. A request also queues behind messages on their way to its node.
            Fails under: the faults that broke the solution here or in its header's runs; empty if none were injected.
            Durable: whether an acknowledged write survives a crash of its node (one crash) or of all nodes (all crash); \
            empty if that was not tried.
            Lines: lines of code, without imports and comments.
            x bound: "2.0 x 0.5" means twice the lower bound of 0.5 server messages per operation, which no correct \
            design can beat. It is empty where no bound is known.
            Pareto: * marks a correct design, unless another is as good in every figure, in durability and under \
            faults, and better in one of them.\
            """.formatted(seeds, faultSeeds);
    }
}
