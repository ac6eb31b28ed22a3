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
    private static final Check ALL_STAGES = new Check("check", ExitCodes.PASS, List.of("check"));
    private static final Check LONG_RUN = new Check(
            "check 5c --time-limit 200 --seed 1",
            ExitCodes.PASS,
            List.of("check", "5c", "--time-limit", "200", "--seed", "1"));

    private static final String ENDLESS_LOOP = "tests/gallery/nodes/4-creates-nothing.java";

    /** Both checkouts run the same command, so a file is always this checkout's. */
    private record Check(String name, int exitCode, List<String> arguments) {
        static Check ofFile(String name, int exitCode, String file, String... options) {
            var arguments = new ArrayList<>(
                    List.of("check", Repository.root().resolve(file).toString()));
            arguments.addAll(List.of(options));
            return new Check(name, exitCode, arguments);
        }
    }

    private record Costs(List<CommandCost> baseline, List<CommandCost> current) {}

    private final Checkout baseline;
    private final int runs;
    private final LiveTable table;

    private CheckComparison(Checkout baseline, int runs, PrintWriter out) {
        this.baseline = baseline;
        this.runs = runs;
        this.table = new LiveTable(out, "%-54s %10s %10s %7s");
    }

    /** Builds a commit, and prints the heading of a table of medians and their ratios. Building is not measured. */
    public static CheckComparison with(String commit, int runs, PrintWriter out) throws IOException {
        if (!Files.exists(Path.of("/proc/self/status"))) {
            throw new UserError("--baseline reads peak memory from /proc, so it needs Linux.");
        }
        Checkout baseline = Checkout.of(commit, Repository.root().resolve("build/bench-judge-baseline"));
        baseline.build("check");
        var comparison = new CheckComparison(baseline, runs, out);
        comparison.table.print("median of " + runs, "baseline", "current", "ratio");
        return comparison;
    }

    public void printSolutions() throws IOException, InterruptedException {
        print(ALL_STAGES, "s", measure(ALL_STAGES), CommandCost::seconds);
        Costs longRun = measure(LONG_RUN);
        print(LONG_RUN, "s", longRun, CommandCost::seconds);
        print(LONG_RUN, "peak MB", longRun, CommandCost::peakMegabytes);
    }

    /** Times nodes that send many or large messages, as learners' nodes do. */
    public void printLearners() throws IOException, InterruptedException {
        printTimes(
                Check.ofFile("3d: the starter", ExitCodes.FAIL, "challenges/exercises/3d-broadcast.java"),
                Check.ofFile("3d: relays to every peer", ExitCodes.FAIL, "tests/bench/run/nodes/3d-relays-to-all.java"),
                Check.ofFile("3d: gossips the whole set", ExitCodes.PASS, "challenges/variants/3d-full-state.java"),
                Check.ofFile("3e: gossips the whole set", ExitCodes.PASS, "challenges/variants/3e-full-state.java"));
    }

    /** Times an endless loop that a small run finds, and one that only a run's overtime finds. */
    public void printLoops() throws IOException, InterruptedException {
        printTimes(
                Check.ofFile("4: retries a cas for ever", ExitCodes.FAIL, ENDLESS_LOOP),
                Check.ofFile(
                        "4: the same in one official run", ExitCodes.FAIL, ENDLESS_LOOP, "--latency=2", "--seed=1"));
    }

    private void printTimes(Check... checks) throws IOException, InterruptedException {
        for (Check check : checks) {
            Costs costs = measure(check);
            print(check, "s", costs, CommandCost::seconds);
            print(check, "CPU s", costs, CommandCost::cpuSeconds);
        }
    }

    private void print(Check check, String unit, Costs costs, ToDoubleFunction<CommandCost> figure) {
        double before = Samples.of(costs.baseline(), figure).median();
        double now = Samples.of(costs.current(), figure).median();
        table.print(
                check.name() + " (" + unit + ")",
                number("%.1f", before),
                number("%.1f", now),
                number("%.2f", now / before));
    }

    private Costs measure(Check check) throws IOException, InterruptedException {
        var costs = new Costs(new ArrayList<>(), new ArrayList<>());
        for (int run = 0; run < runs; run++) {
            costs.baseline().add(measure(baseline.launcher(), check));
            costs.current().add(measure(new Launcher(Repository.root()), check));
        }
        return costs;
    }

    /** The launcher replaces itself with the JVM, so the process that is started is the one to measure. */
    private static CommandCost measure(Launcher launcher, Check check) throws IOException, InterruptedException {
        return CommandCost.of(launcher.builder(check.arguments()), check.exitCode());
    }
}
