package bench.check;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import org.junit.jupiter.api.Test;

/** What the meter makes of its samples. */
class LoadMeterTest {
    private static final long MILLIS = 1_000_000;

    private final LoadMeter meter = new LoadMeter();

    @Test
    void theLoadOfTheStartCountsOnlyUntilTheNodesAreUp() {
        meter.addWork(2_000 * MILLIS, 200 * MILLIS);
        meter.addPause(900 * MILLIS, 25 * MILLIS);
        assertTrue(meter.load().isBusy());

        meter.nodesAreUp();
        run(10, 22);
        assertFalse(meter.load().isBusy());

        run(10, 58);
        meter.nodesAreUp();
        assertEquals(2, meter.load().slowdown(), 0.1);
    }

    @Test
    void oneShortStallCountsAlthoughTheAverageIsLowButEarnsNoTime() {
        run(30, 21);
        meter.addPause(575 * MILLIS, 25 * MILLIS);

        assertEquals(Duration.ofMillis(550), meter.load().longestStall());
        assertTrue(meter.load().isBusy());
        assertEquals(1, meter.lengthenWait());
    }

    @Test
    void aLongStallIsAHeavyLoadAlthoughTheAverageIsLow() {
        run(30, 20);
        meter.addPause(3_025 * MILLIS, 25 * MILLIS);

        assertTrue(meter.load().isHeavy());
        assertEquals(1.1, meter.lengthenWait(), 0.01);
    }

    @Test
    void aJudgeThatIsStoppedHalfOfTheTimeIsTwiceAsSlow() {
        run(30, 20);
        for (int i = 0; i < 50; i++) {
            meter.addPause(625 * MILLIS, 25 * MILLIS);
        }

        assertEquals(2, meter.lengthenWait(), 0.1);
    }

    @Test
    void onlyALongerWaitWithinTheBoundMakesUpForLoad() {
        run(10, 100);
        assertFalse(meter.load().wasMadeUpFor());
        assertEquals(5, meter.lengthenWait(), 0.2);
        assertTrue(meter.load().wasMadeUpFor());

        run(10, 400);
        assertEquals(10, meter.lengthenWait());
        assertFalse(meter.load().wasMadeUpFor());
    }

    /** Adds the samples of a run without stalls, in which 20 ms of work take {@code wallMillis}. */
    private void run(int seconds, long wallMillis) {
        for (int i = 0; i < 2 * seconds; i++) {
            meter.addPause(501 * MILLIS, 500 * MILLIS);
            meter.addWork(wallMillis * MILLIS, 20 * MILLIS);
        }
    }
}
