package broker.storage;

import broker.api.CoreLimits;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.IntSupplier;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The free space that records may not use. It is kept for elections, restarts and metadata, so that a broker with a
 * full disk goes on serving reads, and a topic can be deleted.
 */
public final class DiskReserve {
    /** Each new term begins a file of the Raft log, which Ratis fills with this many zeros in advance. */
    private static final int BYTES_PER_GROUP = 1 << 20;

    private static final int SMALLEST_PREALLOCATION = 4 << 10;
    private static final Logger LOG = LoggerFactory.getLogger(DiskReserve.class);

    private final LongSupplier freeBytes;
    private final IntSupplier groups;
    private final AtomicBoolean refusesClients = new AtomicBoolean();
    private final AtomicBoolean refusesCopies = new AtomicBoolean();

    public DiskReserve(LongSupplier freeBytes, IntSupplier groups) {
        this.freeBytes = freeBytes;
        this.groups = groups;
    }

    /** Returns how many more bytes must be free before a client may add records, and this many partitions. */
    public long shortfall(int newPartitions) {
        long shortfall = CoreLimits.MIN_FREE_DISK_BYTES + 2L * newPartitions * BYTES_PER_GROUP - spareBytes();
        if (newPartitions == 0) {
            warnOnce(refusesClients, shortfall > 0, "takes no more records from clients");
        }
        return Math.max(0, shortfall);
    }

    /**
     * Returns whether this broker may store what another has admitted. That may use a part of the reserve, so that
     * brokers with equal disks refuse the client, and not each other.
     */
    public boolean admitsCopies() {
        boolean hasRoom = spareBytes() >= CoreLimits.MIN_FREE_DISK_BYTES / 2;
        warnOnce(refusesCopies, !hasRoom, "copies no more records");
        return hasRoom;
    }

    private static void warnOnce(AtomicBoolean refusal, boolean isRefusing, String consequence) {
        boolean wasRefusing = refusal.getAndSet(isRefusing);
        if (isRefusing && !wasRefusing) {
            LOG.warn("The disk is nearly full, so this broker {}. Free some space, or delete a topic.", consequence);
        }
    }

    /** Returns how many zeros Ratis may write ahead in each log file. On a nearly full disk, there is no room for many. */
    public int preallocationAtStart() {
        long mostNeeded = CoreLimits.MIN_FREE_DISK_BYTES + (CoreLimits.MAX_PARTITIONS + 1L) * BYTES_PER_GROUP;
        return freeBytes.getAsLong() < mostNeeded ? SMALLEST_PREALLOCATION : BYTES_PER_GROUP;
    }

    private long spareBytes() {
        return freeBytes.getAsLong() - (long) groups.getAsInt() * BYTES_PER_GROUP;
    }
}
