package tools.score;

import static tools.measure.kit.Grid.number;

import bench.report.Cost;
import com.fasterxml.jackson.annotation.JsonIgnore;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import tools.measure.kit.Grid;

/**
 * How cost grows with one option.
 *
 * @param seeds how many of each run
 */
public record Sweeps(int seeds, List<OfAnswer> sweeps) implements Paper {
    /**
     * One option of one stage's first run, with one answer.
     *
     * @param dimension what is swept
     */
    public record OfAnswer(String stage, String answer, String dimension, List<Row> rows) {
        private static final double LEAST_CPU_SECONDS = 0.01; // a machine may count no less

        private static final List<String> HEADER = List.of(
                "Verdict", "Server msgs/op", "Range", "All msgs/op", "Latency or lag (ms)", "Ops OK", "x bound");

        /** The bytes of this depend on seeds alone. */
        public Grid grid() {
            return new Grid(
                    answer + " by " + dimension,
                    Stream.concat(Stream.of(dimension), HEADER.stream()).toList(),
                    rows.stream().map(Row::cells).toList());
        }

        /** The same, and how much longer a run of the simulator takes than the first row's. */
        public Grid gridWithTime() {
            var grid = grid();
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
     * @param value of what is swept
     * @param arguments that make of the stage's first run this one
     * @param problem the first that fails it, or what it is warned of; empty where there is nothing
     * @param boundPerOp as in {@link tools.score.Row}
     * @param cpuSeconds that the simulator took
     */
    public record Row(
            int value,
            String arguments,
            String verdict,
            String problem,
            Cost cost,
            double boundPerOp,
            @JsonIgnore double cpuSeconds) {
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
    public List<Grid> grids() {
        return sweeps.stream().map(OfAnswer::grid).toList();
    }

    @Override
    public String legend() {
        return """
            Each row is the stage's first official run with one option changed. Seeds per row: %d.
            The stage's latency limits apply. On a slower network they grow in proportion.
            At high rates the run is shortened to about 20,000 operations.
            Clients wait for replies and may fall behind the requested rate. The bound uses the rate that they reached.\
            """.formatted(seeds);
    }
}
