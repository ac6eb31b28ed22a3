package bench.load;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.SplittableRandom;
import java.util.function.IntToDoubleFunction;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** The tests for a steady state, on series whose nature is known. */
class SeriesTest {
    private static final int LENGTH = 3_200;
    private static final int TRIES = 200;

    private final SplittableRandom random = new SplittableRandom(1);

    private static Series of(IntToDoubleFunction value) {
        List<Integer> indexes = IntStream.range(0, LENGTH).boxed().toList();
        return Series.of(indexes, value::applyAsDouble);
    }

    /** The waits of a queue with this utilisation, by Lindley's recursion. */
    private Series queue(double utilisation) {
        double[] waits = new double[LENGTH];
        for (int i = 1; i < LENGTH; i++) {
            waits[i] = Math.max(0, waits[i - 1] + 1 - random.nextExponential() / utilisation);
        }
        return of(i -> 1 + waits[i]);
    }

    private long stationaryQueues(double utilisation) {
        return IntStream.range(0, TRIES)
                .filter(_ -> queue(utilisation).isStationary(Series::geometricMean))
                .count();
    }

    @Test
    void aQueueSettlesOnlyBelowItsCapacity() {
        assertEquals(TRIES, stationaryQueues(0.6), 2);
        assertEquals(0, stationaryQueues(1.02), 4);
    }

    @Test
    void aTrendIsNotStationaryUnlessItIsNegligible() {
        assertFalse(of(i -> 300 + 30.0 * i / LENGTH).isStationary(Series::mean));
        assertTrue(of(i -> 300 + 3.0 * i / LENGTH).isStationary(Series::mean));
    }

    @Test
    void aSawtoothHasASteadyMaximum() {
        Series sawtooth = of(i -> i % 700);

        assertTrue(sawtooth.isStationary(Series::max));
        assertFalse(sawtooth.growsSteadily(4, Series::max));
    }

    @Test
    void growthThatLevelsOffIsNotSteady() {
        assertTrue(of(i -> i).growsSteadily(4, Series::mean));
        assertFalse(of(i -> Math.min(i, LENGTH / 2)).growsSteadily(4, Series::mean));
    }
}
