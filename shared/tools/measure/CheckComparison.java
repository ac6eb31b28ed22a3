package tools.measure;

import bench.process.Children;
import bench.support.Repository;
import bench.support.UserError;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.ToDoubleFunction;

/** Measures whole {@code check} commands of this checkout and of a baseline, which take turns. */
public final class CheckComparison {
    private static final List<String> ALL_STAGES = List.of("check");
    private static final List<String> LONG_RUN = List.of("check", "5c", "--time-limit", "200", "--seed", "1");
    private static final Duration SAMPLE_INTERVAL = Duration.ofMillis(20);
    private static final String ROW = "%-54s %10s %10s %7s%n";

    private record Cost(double seconds, double peakMegabytes) {}

    private record Costs(List<Cost> baseline, List<Cost> current) {}

    private final Checkout baseline;
    private final int runs;
    private final PrintWriter out;

    private CheckComparison(Checkout baseline, int runs, PrintWriter out) {
        this.baseline = baseline;
        this.runs = runs;
        this.out = out;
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
        out.printf(ROW, "median of " + runs, "baseline", "current", "ratio").flush();
        print(ALL_STAGES, "s", measure(ALL_STAGES), Cost::seconds);
        Costs longRun = measure(LONG_RUN);
        print(LONG_RUN, "s", longRun, Cost::seconds);
        print(LONG_RUN, "peak MB", longRun, Cost::peakMegabytes);
    }

    private void print(List<String> arguments, String unit, Costs costs, ToDoubleFunction<Cost> figure) {
        double before = median(costs.baseline(), figure);
        double now = median(costs.current(), figure);
        out.printf(
                        ROW,
                        String.join(" ", arguments) + " (" + unit + ")",
                        String.format(Locale.ROOT, "%.1f", before),
                        String.format(Locale.ROOT, "%.1f", now),
                        String.format(Locale.ROOT, "%.2f", now / before))
                .flush();
    }

    private static double median(List<Cost> costs, ToDoubleFunction<Cost> figure) {
        double[] sorted = costs.stream().mapToDouble(figure).sorted().toArray();
        return (sorted[(sorted.length - 1) / 2] + sorted[sorted.length / 2]) / 2;
    }

    private Costs measure(List<String> arguments) throws IOException, InterruptedException {
        var costs = new Costs(new ArrayList<>(), new ArrayList<>());
        for (int run = 0; run < runs; run++) {
            costs.baseline().add(measure(baseline.launcher(), arguments));
            costs.current().add(measure(Repository.root().toAbsolutePath().resolve("jbang"), arguments));
        }
        return costs;
    }

    /** The launcher replaces itself with the JVM, so the process that is started is the one to measure. */
    private static Cost measure(Path launcher, List<String> arguments) throws IOException, InterruptedException {
        var command = new ArrayList<>(List.of(launcher.toString()));
        command.addAll(arguments);
        long startNanos = System.nanoTime();
        Process process = Children.start(new ProcessBuilder(command)
                .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                .redirectError(ProcessBuilder.Redirect.INHERIT));
        try {
            double peakMegabytes = 0;
            while (!process.waitFor(SAMPLE_INTERVAL)) {
                peakMegabytes = Math.max(peakMegabytes, peakResidentMegabytes(process));
            }
            Children.requireToLive();
            if (process.exitValue() != 0) {
                throw new UserError(String.join(" ", command) + " exited with code " + process.exitValue()
                        + ", so its time means nothing. Run it to see why.");
            }
            return new Cost((System.nanoTime() - startNanos) / 1e9, peakMegabytes);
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
