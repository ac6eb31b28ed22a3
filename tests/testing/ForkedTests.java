package testing;

import bench.process.Children;
import java.io.BufferedReader;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/** Runs a group of tests in a JVM of its own. */
public final class ForkedTests {
    private ForkedTests() {}

    /**
     * Runs {@code main} with this JVM's options, and gives {@code printer} all of its output except the counts.
     *
     * @param optimises whether the tests compute for long enough to repay the optimising compiler
     */
    public static Counts run(Class<?> main, List<String> arguments, boolean optimises, Consumer<String> printer)
            throws IOException, InterruptedException {
        var options = new ArrayList<>(ManagementFactory.getRuntimeMXBean().getInputArguments());
        options.removeIf(option -> option.startsWith("-agentlib:"));
        options.add(optimises ? "-XX:TieredStopAtLevel=4" : Jvm.QUICK_START);
        var builder = new ProcessBuilder(Jvm.command(options, main, arguments.toArray(String[]::new)));
        if (!optimises) {
            // This also reaches the brokers that the launcher starts.
            builder.environment().merge("JDK_JAVA_OPTIONS", " " + Jvm.QUICK_START, String::concat);
        }
        Process jvm = Children.start(builder.redirectErrorStream(true));
        jvm.getOutputStream().close();
        try (BufferedReader output = jvm.inputReader()) {
            for (String line = output.readLine(); line != null; line = output.readLine()) {
                Optional<Counts> counts = Counts.parse(line);
                if (counts.isPresent()) {
                    jvm.waitFor();
                    return counts.get();
                }
                printer.accept(line);
            }
        }
        printer.accept("FAILED: the JVM of these tests exited early, with code " + jvm.waitFor());
        return new Counts(0, 1, 0);
    }

    /** What the forked JVM prints last. The line differs from a summary, which a test might print too. */
    public record Counts(int passed, int failed, int skipped) {
        private static final String PREFIX = "forked counts: ";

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
