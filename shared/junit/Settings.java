package junit;

import bench.plan.SeedChoice;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;

/**
 * What a command line can change about simulated tests.
 *
 * @param properties returns the value of a property, or null if it is not set
 */
record Settings(UnaryOperator<String> properties) {
    /** Runs only this seed. */
    static final String SEED = "sim.seed";

    /** Replaces the number of seeds of every test that does not name a single seed. */
    static final String SEEDS = "sim.seeds";

    /** The folder for reports. */
    static final String REPORTS = "sim.reports";

    static final Settings SYSTEM = new Settings(System::getProperty);

    static final int DEFAULT_SEEDS = 20;

    private static final int MAX_SEEDS = 1_000_000;

    /**
     * Returns the seeds to run.
     *
     * @param count the number of seeds that the test asks for
     * @param pinned the seeds that the test names, if any. They are part of its scenario, so no property replaces them.
     */
    List<Long> seeds(int count, List<Long> pinned) {
        SeedChoice choice = seeds(pinned.isEmpty() ? new SeedChoice.First(count) : new SeedChoice.Listed(pinned));
        return choice instanceof SeedChoice.First(int last)
                ? SeedChoice.range(1, last).seeds()
                : ((SeedChoice.Listed) choice).seeds();
    }

    /** Returns the test's own choice, unless a property replaces it. */
    SeedChoice seeds(SeedChoice own) {
        if (own instanceof SeedChoice.Listed) {
            return own;
        }
        if (number(SEED).isPresent()) {
            return SeedChoice.only(number(SEED).get());
        }
        if (number(SEEDS).isPresent()) {
            return first(number(SEEDS).get());
        }
        return own instanceof SeedChoice.First(int count) ? first(count) : own;
    }

    private static SeedChoice first(long count) {
        if (count < 1 || count > MAX_SEEDS) {
            throw new IllegalArgumentException(
                    "the number of seeds is " + count + "; it must be from 1 to " + MAX_SEEDS);
        }
        return new SeedChoice.First((int) count);
    }

    Path reportFolder() {
        String build = Files.isDirectory(Path.of("target")) ? "target" : "build";
        return value(REPORTS).map(Path::of).orElse(Path.of(build, "simulation-reports"));
    }

    private Optional<Long> number(String name) {
        try {
            return value(name).map(Long::valueOf);
        } catch (NumberFormatException _) {
            throw new IllegalArgumentException(
                    "-D" + name + " is \"" + properties.apply(name) + "\"; it must be a whole number");
        }
    }

    private Optional<String> value(String name) {
        return Optional.ofNullable(properties.apply(name)).map(String::strip).filter(text -> !text.isEmpty());
    }
}
