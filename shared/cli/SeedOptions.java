package cli;

import bench.check.StopRule;
import bench.plan.SeedChoice;
import bench.support.UserError;
import java.util.Optional;
import picocli.CommandLine.Option;

/** The options of {@code check} that choose its seeds. */
final class SeedOptions {
    private static final int MAX_SEEDS = 1_000_000;

    @Option(
            names = "--seeds",
            paramLabel = "N",
            description = "Repeat the stage's main run with this many seeds. Default: up to 20, or as many as"
                    + " --jobs with processes, or 1 for stage 7.")
    private Integer seedCount;

    @Option(
            names = "--test-count",
            paramLabel = "N",
            description = "Run up to N seeds, and stop at the first that fails, as Maelstrom does.")
    private Integer testCount;

    @Option(
            names = "--seed",
            paramLabel = "K",
            description = "Make only the run with this seed, the number that determines all its random choices.")
    private Long seed;

    /** @throws UserError if the options contradict each other or are out of range */
    SeedChoice choice() {
        if (seed != null && seedCount != null) {
            throw new UserError("--seed runs one seed and --seeds runs several. Use only one of them.");
        }
        if (testCount != null && (seed != null || seedCount != null)) {
            throw new UserError("--test-count chooses the seeds. Do not combine it with --seed or --seeds.");
        }
        Integer count = testCount != null ? testCount : seedCount;
        if (count != null) {
            UserError.unlessBetween(testCount != null ? "--test-count" : "--seeds", count, 1, MAX_SEEDS);
            return new SeedChoice.First(count);
        }
        return seed != null ? SeedChoice.only(seed) : new SeedChoice.Default();
    }

    /** Returns the choice if it is of one seed. Runs in real time need no option for that. */
    Optional<SeedChoice> single(boolean isRealTime) {
        return switch (choice()) {
            case SeedChoice.Listed only -> Optional.of(only);
            case SeedChoice.First first when first.count() == 1 -> Optional.of(first);
            case SeedChoice.Default _ when isRealTime -> Optional.of(new SeedChoice.First(1));
            default -> Optional.empty();
        };
    }

    StopRule stopRule() {
        return seedCount != null ? StopRule.When.FAR_OVER_LIMITS : StopRule.When.SEED_FAILS;
    }
}
