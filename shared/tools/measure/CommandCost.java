package tools.measure;

import bench.process.Children;
import bench.support.UserError;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import tools.measure.kit.Stopwatch;

/** What one process took. Its CPU time and memory are sampled while it runs, and the memory only on Linux. */
record CommandCost(double seconds, double cpuSeconds, double peakMegabytes) {
    private static final Duration SAMPLE_INTERVAL = Duration.ofMillis(20);

    /** Runs a command to its end, and discards its standard output. */
    static CommandCost of(ProcessBuilder command, int expectedExitCode) throws IOException, InterruptedException {
        command.redirectOutput(ProcessBuilder.Redirect.DISCARD);
        var stopwatch = new Stopwatch();
        Process process = Children.start(command);
        try {
            double peakMegabytes = 0;
            Duration cpuTime = Duration.ZERO;
            while (!process.waitFor(SAMPLE_INTERVAL)) {
                peakMegabytes = Math.max(peakMegabytes, peakResidentMegabytes(process));
                cpuTime = process.info().totalCpuDuration().orElse(cpuTime);
            }
            Children.requireToLive();
            if (process.exitValue() != expectedExitCode) {
                throw new UserError(String.join(" ", command.command()) + " exited with code " + process.exitValue()
                        + ", so its time means nothing. Run it to see why.");
            }
            return new CommandCost(stopwatch.seconds(), cpuTime.toMillis() / 1e3, peakMegabytes);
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
