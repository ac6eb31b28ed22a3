package bench.check;

import bench.run.Outcome;
import bench.run.Trial;
import java.util.List;
import java.util.Optional;

/**
 * Gives each seed its run. In a series of small or stress runs each seed has other settings, because no single setting
 * finds every bug. This is known as swarm testing.
 */
public interface RunSeries {
    Trial trial(long seed);

    /** Returns the options of {@code check} that, with {@code --seed}, replay this seed's run. */
    List<String> options(long seed);

    /** Removes from an outcome what this kind of run cannot prove. */
    default Outcome narrow(Outcome outcome) {
        return outcome;
    }

    /** Returns a series that repeats a failed seed with milder settings. If that fails too, it counts instead. */
    default Optional<RunSeries> control() {
        return Optional.empty();
    }

    /** Returns those of the finished runs that count for the verdict. */
    default List<Run> select(List<Run> runs) {
        return runs;
    }

    /** The same trial for every seed. */
    record Fixed(Trial trial, List<String> options) implements RunSeries {
        @Override
        public Trial trial(long seed) {
            return trial;
        }

        @Override
        public List<String> options(long seed) {
            return options;
        }
    }
}
