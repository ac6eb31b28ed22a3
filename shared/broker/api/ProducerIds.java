package broker.api;

import java.security.SecureRandom;

/**
 * The ids of Kafka's producers. As in stage 2, random bits need no coordination. The high bits say how many topics the
 * cluster had deleted, so that a partition can tell whether a producer may have written to a deleted namesake.
 */
public final class ProducerIds {
    private static final int RANDOM_BITS = 47;
    private static final long MAX_DELETIONS = Long.MAX_VALUE >> RANDOM_BITS;
    private static final SecureRandom RANDOM = new SecureRandom();

    private ProducerIds() {}

    public static long after(int deletions) {
        return Math.min(deletions, MAX_DELETIONS) << RANDOM_BITS | RANDOM.nextLong(1L << RANDOM_BITS);
    }

    /** @param incarnation the number of deletions before a topic was created */
    public static boolean predates(long id, int incarnation) {
        return id >> RANDOM_BITS < incarnation;
    }
}
