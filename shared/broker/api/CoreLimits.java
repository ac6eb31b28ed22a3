package broker.api;

/** The limits that keep a broker's memory bounded. The core enforces them, whatever an API lets through. */
public final class CoreLimits {
    /** Partitions of all topics together. Each is a Raft group, with its own threads, buffers and heartbeats. */
    public static final int MAX_PARTITIONS = 64;

    /** Brokers in a cluster. Each is a voter in the metadata group. */
    public static final int MAX_BROKERS = 7;

    /** Consumer groups in a cluster. */
    public static final int MAX_GROUPS = 1000;

    /** The encoded size of one append. */
    public static final int MAX_APPEND_BYTES = 2 << 20;

    /** A read stops at the first record that takes it past this encoded size. */
    public static final int MAX_READ_BYTES = 1 << 20;

    /** Producers that a partition remembers. It forgets the one that has been idle for longest. */
    public static final int MAX_PRODUCERS = 1000;

    /** Appends that a partition remembers per producer. An older one can no longer be retried. */
    public static final int REMEMBERED_APPENDS = 5;

    /** The smallest retention of a topic. */
    public static final long MIN_RETENTION_BYTES = 64 << 10;

    /** A leader refuses appends while its disk has less free space than this. */
    public static final long MIN_FREE_DISK_BYTES = 16 << 20;

    private CoreLimits() {}
}
