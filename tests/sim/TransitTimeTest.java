package sim;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.Arrays;
import java.util.SplittableRandom;
import java.util.stream.DoubleStream;
import org.junit.jupiter.api.Test;
import sim.engine.TransitTime;

/** Holds the model against the round trips that were measured under Maelstrom. */
class TransitTimeTest {
    private static final double[] MILLIS = DoubleStream.generate(new TransitTime(new SplittableRandom(1))::nextMillis)
            .limit(250_000)
            .toArray();

    private double meanRoundTrip(int fromMessage, int toMessage) {
        return 2 * Arrays.stream(MILLIS, fromMessage, toMessage).average().orElseThrow();
    }

    @Test
    void aRoundTripTakesOverAMillisecondAtTheStartOfARun() {
        assertEquals(1.27, meanRoundTrip(0, 10_000), 0.05);
    }

    @Test
    void aRoundTripTakesAThirdOfAMillisecondAtTheEndOfABusyRun() {
        assertEquals(0.35, meanRoundTrip(200_000, 250_000), 0.03);
    }

    @Test
    void someMessagesAreStillSlowOnAWarmNetworkSoThatRacesCanHappen() {
        long slow =
                Arrays.stream(MILLIS, 200_000, 250_000).filter(time -> time > 1).count();
        assertEquals(500, slow, 100);
    }

    @Test
    void noMessageIsInstantOrTakesMoreThanTwoMilliseconds() {
        assertTrue(Arrays.stream(MILLIS).allMatch(time -> time >= 0.07 && time <= 2));
    }

    @Test
    void nanosecondsAreTheExactTimeRoundedDown() {
        var fast = new TransitTime(new SplittableRandom(1));
        var exact = new TransitTime(new SplittableRandom(1));
        for (int i = 0; i < 100_000; i++) {
            assertEquals((long) (exact.nextMillis() * 1e6), fast.nextNanos());
        }
    }
}
