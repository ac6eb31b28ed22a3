package sim.fault;

import java.time.Duration;

/**
 * The probabilities of the faults that affect single messages between servers. A message meets at most one of them.
 *
 * @param serviceTimeout applies to the replies of services only
 * @param minDelay with {@code maxDelay}, the range of the delay of a reordered message or a duplicate
 */
public record FaultRates(
        double loss,
        double duplication,
        double reordering,
        double serviceTimeout,
        Duration minDelay,
        Duration maxDelay) {
    public static final FaultRates DEFAULT = new FaultRates(0.02, 0.02, 0.02, 0.05);

    public FaultRates {
        double lowest = Math.min(Math.min(loss, duplication), Math.min(reordering, serviceTimeout));
        boolean isValid = lowest >= 0 && loss + duplication + reordering + serviceTimeout <= 1 + 1e-9;
        if (!isValid) {
            throw new IllegalArgumentException("fault rates must not be negative, and must add up to at most 1, but"
                    + " they are " + loss + ", " + duplication + ", " + reordering + " and " + serviceTimeout);
        }
        if (!minDelay.isPositive() || maxDelay.compareTo(minDelay) < 0) {
            throw new IllegalArgumentException("delays must be positive, with the shorter one first, but they are "
                    + minDelay + " and " + maxDelay);
        }
    }

    /** Creates rates with delays of 1 ms to 5 s. */
    public FaultRates(double loss, double duplication, double reordering, double serviceTimeout) {
        this(loss, duplication, reordering, serviceTimeout, Duration.ofMillis(1), Duration.ofSeconds(5));
    }
}
