import node.Json;

/**
 * Measures a node's snapshot and the committed entries after it, in bytes of JSON. Neither ever changes, so this class
 * measures each only once, and a node can ask often.
 */
final class LogSizes {
    private final RaftLog log;

    private Record measuredSnapshot;
    private long snapshotBytes;

    /** The entries from {@code firstMeasured} to {@code lastMeasured} take {@code entryBytes}. */
    private long firstMeasured;

    private long lastMeasured;
    private long entryBytes;

    LogSizes(RaftLog log) {
        this.log = log;
    }

    /** Returns 0 for null, which stands for no snapshot. */
    long ofSnapshot(Record snapshot) {
        if (snapshot != measuredSnapshot) { // By identity, because equals would read the whole state.
            measuredSnapshot = snapshot;
            snapshotBytes = snapshot == null ? 0 : sizeOf(snapshot);
        }
        return snapshotBytes;
    }

    /** @param index a committed index, which must not decrease from one call to the next */
    long ofEntriesUpTo(long index) {
        if (firstMeasured != log.firstIndex()) { // The first call, or a snapshot has replaced the start of the log.
            firstMeasured = log.firstIndex();
            lastMeasured = firstMeasured - 1;
            entryBytes = 0;
        }
        while (lastMeasured < index) {
            lastMeasured++;
            entryBytes += sizeOf(log.get(lastMeasured));
        }
        return entryBytes;
    }

    private static int sizeOf(Record record) {
        return Json.MAPPER.writeValueAsBytes(record).length;
    }
}
