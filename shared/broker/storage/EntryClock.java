package broker.storage;

import java.time.Duration;
import java.util.function.LongSupplier;

/**
 * Chooses the time that a partition's leader puts into its entries, by which producers expire.
 *
 * <p>That is normally the wall clock. But if a clock was once a year ahead, a producer is remembered with that time, and
 * nothing would expire for a year. So while the wall clock is behind a remembered producer, the entries go on from that
 * producer's time, at the wall clock's pace. Every replica follows along, so a new leader causes no jump.
 */
public final class EntryClock {
    /** Smaller differences are only the time that an entry takes to commit. */
    private static final Duration TOLERANCE = Duration.ofMinutes(1);

    private final LongSupplier wallMillis;
    private long leadMillis;

    public EntryClock(LongSupplier wallMillis) {
        this.wallMillis = wallMillis;
    }

    public void applied(long entryMillis) {
        long observedLead = entryMillis - wallMillis.getAsLong();
        if (Math.abs(observedLead - leadMillis) > TOLERANCE.toMillis()) {
            leadMillis = observedLead;
        }
    }

    public long timeOfNextEntry(Producers producers) {
        long now = wallMillis.getAsLong();
        long latest = producers.latestMillis();
        return now >= latest ? now : Math.max(latest, now + leadMillis);
    }
}
