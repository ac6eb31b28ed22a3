package tools.score;

import static tools.measure.kit.Grid.number;

import bench.report.Cost;
import bench.run.Limits;
import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonInclude;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tools.measure.kit.Grid;

/**
 * How cost grows with an option of the run, or with a constant of the node.
 *
 * @param seeds how many of each run
 */
public record Sweeps(int seeds, List<OfAnswer> sweeps) implements Paper {
    /**
     * One option of one stage's first run, with one answer.
     *
     * @param dimension what is swept
     * @param constant null if an option is swept
     */
    public record OfAnswer(
            String stage,
            String answer,
            String dimension,
            @JsonInclude(JsonInclude.Include.NON_NULL) Varied constant,
            List<Row> rows) {
        private static final double LEAST_CPU_SECONDS = 0.01; // a machine may count no less

        private static final List<String> HEADER = List.of(
                "Verdict", "Server msgs/op", "Range", "All msgs/op", "Latency or lag (ms)", "Ops OK", "x bound");

        public OfAnswer {
            Stream.of(stage, answer, dimension).forEach(Objects::requireNonNull);
            rows = List.copyOf(rows);
        }

        public String text(Markup markup) {
            if (constant != null) {
                return new ConstantTable(this, markup).text();
            }
            return markup.section(markup == Markup.TERMINAL ? gridWithTime(markup) : grid(markup));
        }

        /** The bytes of this depend on seeds alone. */
        private Grid grid(Markup markup) {
            return new Grid(
                    markup.literal(answer) + " by " + dimension,
                    Stream.concat(Stream.of(dimension), HEADER.stream()).toList(),
                    rows.stream().map(Row::cells).toList());
        }

        /** The same, and how much longer a run of the simulator takes than the first row's. */
        private Grid gridWithTime(Markup markup) {
            var grid = grid(markup);
            var header = new ArrayList<>(grid.header());
            header.add("x CPU");
            var cells = new ArrayList<List<String>>();
            for (int i = 0; i < rows.size(); i++) {
                var line = new ArrayList<>(grid.rows().get(i));
                line.add(number("%.1f", cpuSeconds(i) / cpuSeconds(0)));
                cells.add(line);
            }
            return new Grid(grid.title(), header, cells);
        }

        private double cpuSeconds(int row) {
            return Math.max(LEAST_CPU_SECONDS, rows.get(row).cpuSeconds);
        }
    }

    /**
     * The constant that a sweep varied.
     *
     * @param file the node's file, with slashes
     * @param fingerprint a hash of the node's code without the constant's value
     * @param unit {@code ms} for a duration, and otherwise empty
     * @param value the value in the unchanged code
     * @param asProcesses whether the node ran in real time, and not in the simulator
     */
    public record Varied(
            String file,
            String fingerprint,
            String unit,
            BigDecimal value,
            int seeds,
            boolean asProcesses,
            Limits limits) {
        public Varied {
            Stream.of(file, fingerprint, unit, value, limits).forEach(Objects::requireNonNull);
        }

        public Varied in(String otherFile) {
            return new Varied(otherFile, fingerprint, unit, value, seeds, asProcesses, limits);
        }
    }

    /**
     * @param value of what is swept
     * @param arguments that make of the stage's first run this one
     * @param problem the first that fails it, or what it is warned of; empty where there is nothing
     * @param boundPerOp as in {@link tools.score.Row}
     * @param cpuSeconds that the simulator took
     */
    public record Row(
            BigDecimal value,
            String arguments,
            String verdict,
            String problem,
            Cost cost,
            double boundPerOp,
            @JsonIgnore double cpuSeconds) {
        public Row {
            Stream.of(value, verdict, problem, cost.serverMsgsPerOp()).forEach(Objects::requireNonNull);
        }

        private List<String> cells() {
            var servers = cost.serverMsgsPerOp();
            return List.of(
                    String.valueOf(value),
                    tools.score.Row.verdictCell(verdict, problem),
                    number("%.3f", servers.mean()),
                    number("%.3f-%.3f", servers.min(), servers.max()),
                    number("%.2f", cost.allMsgsPerOp().mean()),
                    Scores.time(cost),
                    number("%.0f", cost.okOps()),
                    Scores.overBound(servers, boundPerOp));
        }
    }

    @Override
    public String title() {
        return "Sweeps";
    }

    @Override
    public String body(Markup markup) {
        return Markup.join(sweeps.stream().map(sweep -> sweep.text(markup)).toList());
    }

    @Override
    public String legend() {
        return sweeps.stream()
                .map(sweep -> sweep.constant() == null ? legendOfOptions() : ConstantTable.method(seeds))
                .distinct()
                .collect(Collectors.joining("\n"));
    }

    private String legendOfOptions() {
        return """
            Each row is the stage's first official run with one option changed. Seeds per row: %d.
            The stage's latency limits apply. On a slower network they grow in proportion.
            At high rates the run is shortened to about 20,000 operations.
            Clients wait for replies and may fall behind the requested rate. The bound uses the rate that they reached.\
            """.formatted(seeds);
    }
}
