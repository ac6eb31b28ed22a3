package sim.fault;

/**
 * The probabilities of the faults that affect single messages between servers. A message meets at most one of them.
 *
 * @param serviceTimeout applies to the replies of services only
 */
public record FaultRates(double loss, double duplication, double reordering, double serviceTimeout) {
    public static final FaultRates DEFAULT = new FaultRates(0.02, 0.02, 0.02, 0.05);

    public FaultRates {
        double lowest = Math.min(Math.min(loss, duplication), Math.min(reordering, serviceTimeout));
        boolean isValid = lowest >= 0 && loss + duplication + reordering + serviceTimeout <= 1 + 1e-9;
        if (!isValid) {
            throw new IllegalArgumentException("fault rates must not be negative, and must add up to at most 1, but"
                    + " they are " + loss + ", " + duplication + ", " + reordering + " and " + serviceTimeout);
        }
    }
}
