//SOURCES ServiceNode.java

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Removes the sessions that have been idle for a while, by the service's time, so that all replicas do it at the same
 * entry (section 6.3 of Ongaro's dissertation).
 *
 * <p>A retry from a removed session looks like the first request of a new one. To tell them apart, each request names
 * an index that was committed before its first copy was sent. A session that has run it was last used after that index.
 * So the request is new unless a session with such a late use has been removed.
 */
final class SessionExpiry {
    private static final String PART = "#sessions, format 1";

    /** @param checksum of the request that the session ran then */
    private record Use(long index, Instant time, long checksum) {}

    /** A change to this record needs a new format number in {@link #PART}. */
    private record Saved(Map<String, Use> lastUses, long lastRemovedUse) {}

    private final SessionTable table;
    private final Map<String, Use> lastUses = new TreeMap<>();

    /** The highest index at which a session was used that has since been removed. */
    private long lastRemovedUse;

    SessionExpiry(SessionTable table, StateParts parts) {
        this.table = table;
        parts.add(PART, Saved.class, () -> new Saved(lastUses, lastRemovedUse), saved -> {
            lastUses.clear();
            lastUses.putAll(saved.lastUses());
            lastRemovedUse = saved.lastRemovedUse();
        });
    }

    /** @param sentAfter an index that was committed before the request was first sent */
    boolean mayHaveExpired(String session, long sentAfter) {
        return !lastUses.containsKey(session) && sentAfter < lastRemovedUse;
    }

    void used(String session, long index, Instant time, long checksum) {
        lastUses.put(session, new Use(index, time, checksum));
    }

    /** The session must have a result in the table. */
    long lastChecksumOf(String session) {
        return lastUses.get(session).checksum();
    }

    void removeIdleSessions(long index, Instant now) {
        Map<String, SessionTable.Latest> sessions = table.snapshot();
        for (String session : List.copyOf(sessions.keySet())) {
            Use last = lastUses.computeIfAbsent(session, _ -> new Use(index, now, 0)); // Format 1 has no uses.
            if (Duration.between(last.time(), now).compareTo(Sessions.LIFETIME) > 0) {
                lastRemovedUse = Math.max(lastRemovedUse, last.index());
                lastUses.remove(session);
                sessions.remove(session);
            }
        }
        table.restore(sessions);
    }
}
