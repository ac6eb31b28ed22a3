package tools.measure;

import static bench.support.Grid.number;

import bench.process.Launcher;
import bench.support.ExitCodes;
import bench.support.Repository;
import bench.support.UserError;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.ToDoubleFunction;
import tools.measure.kit.LiveTable;
import tools.measure.kit.Samples;

/** Measures whole {@code check} commands of this checkout and of a baseline, which take turns. */
public final class CheckComparison {
    private static final List<String> ALL_STAGES = List.of("check");
    private static final List<String> LONG_RUN = List.of("check", "5c", "--time-limit", "200", "--seed", "1");

    private record Costs(List<CommandCost> baseline, List<CommandCost> current) {}

    private final Checkout baseline;
    private final int runs;
    private final LiveTable table;

    private CheckComparison(Checkout baseline, int runs, PrintWriter out) {
        this.baseline = baseline;
        this.runs = runs;
        this.table = new LiveTable(out, "%-54s %10s %10s %7s");
    }

    /** Prints the medians of {@code runs} runs, and their ratios. Building is not measured. */
    public static void print(String commit, int runs, PrintWriter out) throws IOException, InterruptedException {
        if (!Files.exists(Path.of("/proc/self/status"))) {
            throw new UserError("--baseline reads peak memory from /proc, so it needs Linux.");
        }
        Checkout baseline = Checkout.of(commit, Repository.root().resolve("build/bench-judge-baseline"));
        baseline.build("shared/bench/Bench.java");
        new CheckComparison(baseline, runs, out).print();
    }

    private void print() throws IOException, InterruptedException {
        table.print("median of " + runs, "baseline", "current", "ratio");
        print(ALL_STAGES, "s", measure(ALL_STAGES), CommandCost::seconds);
        Costs longRun = measure(LONG_RUN);
        print(LONG_RUN, "s", longRun, CommandCost::seconds);
        print(LONG_RUN, "peak MB", longRun, CommandCost::peakMegabytes);
    }

    private void print(List<String> arguments, String unit, Costs costs, ToDoubleFunction<CommandCost> figure) {
        double before = Samples.of(costs.baseline(), figure).median();
        double now = Samples.of(costs.current(), figure).median();
        table.print(
                String.join(" ", arguments) + " (" + unit + ")",
                number("%.1f", before),
                number("%.1f", now),
                number("%.2f", now / before));
    }

    private Costs measure(List<String> arguments) throws IOException, InterruptedException {
        var costs = new Costs(new ArrayList<>(), new ArrayList<>());
        for (int run = 0; run < runs; run++) {
            costs.baseline().add(measure(baseline.launcher(), arguments));
            costs.current().add(measure(new Launcher(Repository.root()), arguments));
        }
        return costs;
    }

    /** The launcher replaces itself with the JVM, so the process that is started is the one to measure. */
    private static CommandCost measure(Launcher launcher, List<String> arguments)
            throws IOException, InterruptedException {
        return CommandCost.of(launcher.builder(arguments), ExitCodes.PASS);
    }
}
