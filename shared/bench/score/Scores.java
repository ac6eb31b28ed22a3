package bench.score;

import static bench.score.Grid.number;

import bench.run.Stage;
import com.fasterxml.jackson.annotation.JsonInclude;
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
        private static final List<String> HEADER = List.of(
                "Answer",
                "Verdict",
                "Servers/op",
                "Min-max",
                "All/op",
                "Latency or lag, ms",
                "Wait, ms",
                "Ops done",
                "Survives",
                "Durable",
                "Lines",
                "x bound",
                "Front");

        public static OfStage of(Stage stage, List<Row> rows) {
            return new OfStage(
                    stage.id(), stage.title(), stage.runs().getFirst().arguments(), rows, Published.of(stage.id()));
        }

        public Stream<Grid> grids() {
            var measured = new Grid(
                    stage + ": " + title,
                    HEADER,
                    rows.stream().map(OfStage::cells).toList());
            return Stream.concat(Stream.of(measured), Published.grid(stage, published));
        }

        private static List<String> cells(Row row) {
            var servers = row.cost().serverMsgsPerOp();
            return List.of(
                    row.name(),
                    Sampling.verdictCell(row.verdict(), row.problem()),
                    number("%.2f", servers.mean()),
                    number("%.2f-%.2f", servers.min(), servers.max()),
                    number("%.2f", row.cost().allMsgsPerOp().mean()),
                    time(row.cost()),
                    number("%.0f", row.cost().waitMs()),
                    number("%.0f", row.cost().okOps()),
                    survives(row),
                    row.durability() == null ? "" : row.durability().words(),
                    String.valueOf(row.codeLines()),
                    overBound(servers, row.boundPerOp()),
                    row.isOnFront() ? "*" : "");
        }
    }

    private static String survives(Row row) {
        var harmless =
                Stream.concat(row.survived().stream(), row.unseen().stream()).toList();
        if (harmless.isEmpty()) return row.failedUnder().isEmpty() ? "" : "none";
        if (harmless.size() < row.failedUnder().size()) return "only " + String.join(", ", harmless);
        return row.failedUnder().isEmpty() ? "all" : "not " + String.join(", ", row.failedUnder());
    }

    static String overBound(Spread serverMsgsPerOp, double boundPerOp) {
        return boundPerOp == 0 ? "" : number("%.1f x %.2g", serverMsgsPerOp.mean() / boundPerOp, boundPerOp);
    }

    static String time(Cost cost) {
        if (cost.worstLagMs() != null) return number("lag %.0f", cost.worstLagMs());
        return cost.stableLatencyMs() == null ? "" : number("p50 %.0f max %.0f", cost.medianMs(), cost.maxMs());
    }

    @Override
    public String title() {
        return "Scores";
    }

    @Override
    public List<Grid> grids() {
        return Stream.concat(
                        stages.stream().flatMap(OfStage::grids),
                        Stream.ofNullable(deltas).map(Deltas::grid))
                .toList();
    }

    @Override
    public String legend() {
        return """
            Seeds 1 to %d of each stage's runs; 1 to %d of the last one with one fault more, or a fifth as many where it
            has more than 10,000 operations.
            Servers/op, all/op: messages an operation in the stage's first run, the mean, and least and most over the seeds.
            Wait: of a client for its answer, in the mean.
            Survives: the faults that leave it right, or find nothing of it to strike.
            Durable: an acknowledged write outlives the crash of its node, also one that was cut off, or of all at once.
            Lines: of code, without imports and comments.
            x bound: server messages, as a multiple of those that no answer can do without within the stage's limit on
            latency, or for logs within a lag of 300 ms; empty where that is none.
            Front: it passes without a warning, and no other that does is at least as good in server messages, times,
            faults and durability, and better in one.\
            """.formatted(seeds, faultSeeds);
    }
}
