package tools.measure;

import static bench.support.Grid.number;

import bench.process.Children;
import bench.process.Launcher;
import bench.support.Repository;
import bench.support.UserError;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.ToDoubleFunction;
import tools.measure.kit.LiveTable;
import tools.measure.kit.Samples;
import tools.measure.kit.Stopwatch;

/** Measures whole {@code check} commands of this checkout and of a baseline, which take turns. */
public final class CheckComparison {
    private static final List<String> ALL_STAGES = List.of("check");
    private static final List<String> LONG_RUN = List.of("check", "5c", "--time-limit", "200", "--seed", "1");
    private static final Duration SAMPLE_INTERVAL = Duration.ofMillis(20);

    private record Cost(double seconds, double peakMegabytes) {}

    private record Costs(List<Cost> baseline, List<Cost> current) {}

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
        print(ALL_STAGES, "s", measure(ALL_STAGES), Cost::seconds);
        Costs longRun = measure(LONG_RUN);
        print(LONG_RUN, "s", longRun, Cost::seconds);
        print(LONG_RUN, "peak MB", longRun, Cost::peakMegabytes);
    }

    private void print(List<String> arguments, String unit, Costs costs, ToDoubleFunction<Cost> figure) {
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
    private static Cost measure(Launcher launcher, List<String> arguments) throws IOException, InterruptedException {
        ProcessBuilder command = launcher.builder(arguments).redirectOutput(ProcessBuilder.Redirect.DISCARD);
        var stopwatch = new Stopwatch();
        Process process = Children.start(command);
        try {
            double peakMegabytes = 0;
            while (!process.waitFor(SAMPLE_INTERVAL)) {
                peakMegabytes = Math.max(peakMegabytes, peakResidentMegabytes(process));
            }
            Children.requireToLive();
            if (process.exitValue() != 0) {
                throw new UserError(String.join(" ", command.command()) + " exited with code " + process.exitValue()
                        + ", so its time means nothing. Run it to see why.");
            }
            return new Cost(stopwatch.seconds(), peakMegabytes);
        } finally {
            Children.kill(List.of(process));
        }
    }

    private static double peakResidentMegabytes(Process process) {
        try {
            return Files.readAllLines(Path.of("/proc", String.valueOf(process.pid()), "status")).stream()
                    .filter(line -> line.startsWith("VmHWM:"))
                    .mapToDouble(line -> Long.parseLong(line.replaceAll("\\D", "")) / 1024.0)
                    .sum();
        } catch (IOException _) {
            return 0; // the process has just exited
        }
    }
}
