package testing;

import bench.process.Children;
import java.io.BufferedReader;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/** The second JVM, which runs the {@link RealTime} tests. */
public final class RealTimeJvm {
    private RealTimeJvm() {}

    /** Runs {@code main} with this JVM's options, and gives {@code printer} all of its output except the counts. */
    public static Counts run(Class<?> main, List<String> arguments, Consumer<String> printer)
            throws IOException, InterruptedException {
        List<String> options = ManagementFactory.getRuntimeMXBean().getInputArguments().stream()
                .filter(option -> !option.matches("-agentlib:.*|-XX:TieredStopAtLevel=.*"))
                .toList();
        var builder = new ProcessBuilder(Jvm.command(options, main, arguments.toArray(String[]::new)));
        // This also reaches the brokers that the launcher starts.
        builder.environment().merge("JDK_JAVA_OPTIONS", " " + Jvm.QUICK_START, String::concat);
        Process jvm = Children.start(builder.redirectErrorStream(true));
        try (BufferedReader output = jvm.inputReader()) {
            for (String line = output.readLine(); line != null; line = output.readLine()) {
                Optional<Counts> counts = Counts.parse(line);
                if (counts.isPresent()) {
                    jvm.waitFor();
                    return counts.get();
                }
                printer.accept("[real time] " + line);
            }
        }
        printer.accept("FAILED: the JVM of the real-time tests exited early, with code " + jvm.waitFor());
        return new Counts(0, 1, 0);
    }

    /** What the second JVM prints last. The line differs from a summary, which a test might print too. */
    public record Counts(int passed, int failed, int skipped) {
        private static final String PREFIX = "real-time counts: ";

        public String line() {
            return PREFIX + passed + " " + failed + " " + skipped;
        }

        static Optional<Counts> parse(String line) {
            if (!line.startsWith(PREFIX)) {
                return Optional.empty();
            }
            String[] numbers = line.substring(PREFIX.length()).split(" ");
            return Optional.of(new Counts(
                    Integer.parseInt(numbers[0]), Integer.parseInt(numbers[1]), Integer.parseInt(numbers[2])));
        }
    }
}
