package bench.check;

import bench.run.Proof;
import bench.run.RunKind;
import bench.run.RunOptions;
import bench.run.Trial;
import java.util.Optional;
import java.util.function.LongFunction;

/**
 * Gives each seed of one kind its run.
 *
 * @param options gives the options of {@code check} that, with {@code --seed}, replay a seed's run
 * @param kind is empty for official and stress runs
 * @param isMain whether the result counts and measures all of its runs. Of another series, it keeps only a new finding.
 */
public record RunSeries(
        LongFunction<Trial> trials, LongFunction<RunOptions> options, Optional<RunKind> kind, boolean isMain) {
    public Trial trial(long seed) {
        return trials.apply(seed);
    }

    public RunOptions options(long seed) {
        return options.apply(seed);
    }

    Proof proof() {
        return kind.map(RunKind::proof).orElse(Proof.EVERYTHING);
    }

    boolean prefersViolations() {
        return kind.filter(RunKind::prefersViolations).isPresent();
    }
}
