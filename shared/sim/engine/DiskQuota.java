package sim.engine;

/** The most that all files of one node may hold together. A node that exceeds it fails the run. */
public record DiskQuota(long bytes) {
    public static final DiskQuota NONE = new DiskQuota(Long.MAX_VALUE);

    private static final long KIB = 1024;

    /** A null means no limit. */
    public static DiskQuota ofKib(Integer kib) {
        return kib == null ? NONE : new DiskQuota(kib * KIB);
    }

    public boolean isExceededBy(long usedBytes) {
        return usedBytes > bytes;
    }

    /** Returns the rest of a sentence that begins with the node's id. */
    public String failure() {
        return "filled its disk: its files hold more than the quota of " + bytes / KIB
                + " KiB (discard old data, for example after a snapshot)";
    }
}
