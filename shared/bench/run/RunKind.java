package bench.run;

import java.util.List;
import java.util.stream.LongStream;
import sim.fault.Fault;

/**
 * A row of {@link RunKinds}: runs that a check makes beside the official ones. They can fail a node, but not pass it.
 *
 * @param firstSeed where its consecutive seeds begin
 * @param simulated how many seeds a simulated node gets
 * @param inRealTime how many of them a program gets
 */
public record RunKind(Size size, long firstSeed, int simulated, int inRealTime, Proof proof, Shape shape) {
    /** When the runs are made, and for which checks. */
    public enum Size {
        /** Before the official runs, or in real time beside them. They keep an exercise's options, or further faults. */
        SMALL,
        /** The same, but they suit only the stage's own options. */
        SMALL_AND_TUNED,
        /** After the official runs, with the stage's own options. */
        EXTRA
    }

    /** Gives each seed its options. They may differ, because no single setting finds every bug. */
    @FunctionalInterface
    public interface Shape {
        /** @param official the official runs, with the given options applied */
        RunOptions options(long seed, RunOptions given, List<Trial> official);
    }

    /** The same options for every seed. */
    record Fixed(String line) implements Shape {
        @Override
        public RunOptions options(long seed, RunOptions given, List<Trial> official) {
            return given.with(line);
        }
    }

    public List<Long> seeds(boolean isSimulated) {
        return LongStream.range(firstSeed, firstSeed + (isSimulated ? simulated : inRealTime))
                .boxed()
                .toList();
    }

    /** Returns the first seed after its own. */
    long nextSeed() {
        return firstSeed + Math.max(simulated, inRealTime);
    }

    /** Whether a warning lets its further seeds run even under {@code --strict}, since a violation teaches more. */
    public boolean prefersViolations() {
        return isDrawn() && size == Size.SMALL;
    }

    public boolean isDrawn() {
        return shape instanceof DrawnRuns;
    }

    public boolean hasContention() {
        return (shape instanceof Fixed(String line) && line.contains(Fault.CONTENTION.word()))
                || (shape instanceof DrawnRuns drawn && drawn.hasContention());
    }
}
