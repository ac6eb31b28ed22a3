package bench.plan;

import java.util.List;
import java.util.stream.LongStream;

/** Which seeds a caller asks for. */
public sealed interface SeedChoice {
    /** As many as suit the kind of run. */
    record Default() implements SeedChoice {}

    /** The first seeds that {@link DefaultSeeds} does not skip. */
    record First(int count) implements SeedChoice {}

    /** As many as by default, but counting up from this seed. */
    record From(long first) implements SeedChoice {}

    record Listed(List<Long> seeds) implements SeedChoice {}

    static Listed only(long seed) {
        return new Listed(List.of(seed));
    }

    /** Returns every seed from {@code first} to {@code last}, both included. */
    static Listed range(long first, long last) {
        return new Listed(LongStream.rangeClosed(first, last).boxed().toList());
    }
}
