package sim.engine;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.time.Duration;
import java.util.DoubleSummaryStatistics;
import java.util.SplittableRandom;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** One server with random arrivals and a fixed service time is the M/D/1 queue of the textbooks. */
class ServiceQueueTest {
    private static final long SERVICE_NANOS = 1_000_000;

    /** Successive waits depend on each other, so at 0.9 even this many leave an error of about 1.5 %. */
    private static final int ARRIVALS = 1_000_000;

    private final SplittableRandom random = new SplittableRandom(1);
    private final VirtualTime time = new VirtualTime(random.split());
    private final DoubleSummaryStatistics queuedNanos = new DoubleSummaryStatistics();

    /** An envelope's id holds the time of its arrival. */
    private final Endpoint server = new ServiceQueue(time, Duration.ofNanos(SERVICE_NANOS))
            .inFrontOf(envelope -> queuedNanos.accept(time.nanoTime() - envelope.id() - SERVICE_NANOS));

    @ParameterizedTest
    @ValueSource(doubles = {0.3, 0.6, 0.9})
    void theMeanWaitIsThatOfQueueingTheory(double utilisation) throws InterruptedException {
        time.after(0, () -> arrive(ARRIVALS, SERVICE_NANOS / utilisation));
        time.run();

        double expected = SERVICE_NANOS * utilisation / (2 * (1 - utilisation));
        assertEquals(ARRIVALS, queuedNanos.getCount());
        assertEquals(expected, queuedNanos.getAverage(), 0.05 * expected);
    }

    private void arrive(int remaining, double meanGapNanos) {
        server.receive(new Envelope(null, time.nanoTime()));
        if (remaining > 1) {
            time.after((long) (meanGapNanos * random.nextExponential()), () -> arrive(remaining - 1, meanGapNanos));
        }
    }
}
