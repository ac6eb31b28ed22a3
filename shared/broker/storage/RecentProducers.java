package broker.storage;

import broker.api.CoreLimits;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.SequencedMap;

/**
 * The producers that a partition remembers, ordered by their last append. The time comes from the Raft entries, so
 * every replica forgets a producer at the same entry.
 *
 * @param <K> the type of a producer's id
 * @param <P> what is remembered of a producer
 */
final class RecentProducers<K, P extends RecentProducers.Entry<K, P>> {
    /** Entries without a time kept this many producers. A replay must give them the offsets that they got then. */
    private static final int LIMIT_WITHOUT_TIME = 1000;

    interface Entry<K, P> {
        K id();

        long lastAppendMillis();

        P withLastAppend(long millis);
    }

    private final SequencedMap<K, P> producers = new LinkedHashMap<>();
    private long nowMillis = AppendEntry.NO_TIME;
    private boolean mayHaveForgotten;

    RecentProducers(List<P> checkpointed, boolean mayHaveForgotten) {
        checkpointed.forEach(producer -> producers.put(producer.id(), producer));
        this.mayHaveForgotten = mayHaveForgotten || isFullWithoutTime();
    }

    /** Call this before the appends of each entry. */
    void advanceTo(long millis) {
        nowMillis = millis;
        if (!producers.isEmpty()
                && oldest().lastAppendMillis() == AppendEntry.NO_TIME
                && millis != AppendEntry.NO_TIME) {
            producers.replaceAll((_, producer) -> producer.withLastAppend(millis));
        }
        while (!producers.isEmpty() && isOldestIdleFor(CoreLimits.PRODUCER_EXPIRY)) {
            forgetOldest();
        }
    }

    long nowMillis() {
        return nowMillis;
    }

    /** Returns the time of the last append, or of the first if stored entries have gone back in time since. */
    long latestMillis() {
        return producers.isEmpty()
                ? AppendEntry.NO_TIME
                : Math.max(
                        oldest().lastAppendMillis(),
                        producers.lastEntry().getValue().lastAppendMillis());
    }

    /** Returns null for an unknown producer. */
    P get(K id) {
        return producers.get(id);
    }

    boolean hasRoom() {
        return producers.size() < CoreLimits.MAX_PRODUCERS || isOldestIdleFor(CoreLimits.PRODUCER_EXPIRY_WHEN_FULL);
    }

    /** For a new producer, check {@link #hasRoom} first. */
    void put(P producer) {
        producers.putLast(producer.id(), producer);
        int limit = nowMillis == AppendEntry.NO_TIME ? LIMIT_WITHOUT_TIME : CoreLimits.MAX_PRODUCERS;
        if (producers.size() > limit) {
            forgetOldest();
        }
        mayHaveForgotten |= isFullWithoutTime();
    }

    boolean mayHaveForgotten() {
        return mayHaveForgotten;
    }

    List<P> toList() {
        return List.copyOf(producers.values());
    }

    private boolean isFullWithoutTime() {
        return producers.size() == LIMIT_WITHOUT_TIME && oldest().lastAppendMillis() == AppendEntry.NO_TIME;
    }

    private boolean isOldestIdleFor(Duration time) {
        return nowMillis - oldest().lastAppendMillis() > time.toMillis();
    }

    private P oldest() {
        return producers.firstEntry().getValue();
    }

    private void forgetOldest() {
        producers.pollFirstEntry();
        mayHaveForgotten = true;
    }
}
