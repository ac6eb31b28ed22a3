package tools.score;

import static tools.measure.kit.Grid.number;

import bench.report.Cost;
import bench.report.Spread;
import bench.run.Stage;
import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.List;
import java.util.stream.Stream;
import tools.measure.kit.Grid;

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
                "Solution",
                "Verdict",
                "Server msgs/op",
                "Range",
                "All msgs/op",
                "Latency or lag (ms)",
                "Wait (ms)",
                "Ops OK",
                "Fails under",
                "Durable",
                "Lines",
                "x bound",
                "Pareto");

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
                    Row.verdictCell(row.verdict(), row.problem()),
                    number("%.2f", servers.mean()),
                    number("%.2f-%.2f", servers.min(), servers.max()),
                    number("%.2f", row.cost().allMsgsPerOp().mean()),
                    time(row.cost()),
                    number("%.0f", row.cost().waitMs()),
                    successes(row.cost()),
                    failsUnder(row),
                    row.durability() == null ? "" : row.durability().words(),
                    String.valueOf(row.codeLines()),
                    overBound(servers, row.boundPerOp()),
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

    /** A node that does not reply sends few messages, so a cost means little without this. */
    static String successes(Cost cost) {
        return number("%.0f (%.0f%%)", cost.okOps(), 100 * cost.okFraction());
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

    /** These tables have too many columns to wrap them for a terminal. */
    @Override
    public String body(Markup markup) {
        return Markup.join(stages.stream()
                .flatMap(OfStage::grids)
                .map(grid -> markup == Markup.TERMINAL ? grid.toText() : markup.section(grid))
                .toList());
    }

    @Override
    public String legend() {
        return """
            Each official run uses %d seeds. Each fault is added to the stage's last run, with up to %d seeds.
            Server msgs/op, All msgs/op: messages per operation in the first run, without and with clients' messages.
            Range: the lowest and highest server msgs/op among the seeds.
            Wait: the mean time that a client waits for a reply. Ops OK: successful operations, and their share.
            Fails under: the faults that broke the solution in these seeds; empty if none were injected.
            Durable: whether an acknowledged write survives a crash of its node (one crash) or of all nodes (all crash).
            Lines: lines of code, without imports and comments.
            x bound: server msgs/op as a multiple of the lower bound, where one is known.
            Pareto: * marks a correct solution that no other correct one beats in messages, time, faults or durability
            without being worse in another of them.\
            """.formatted(seeds, faultSeeds);
    }
}
