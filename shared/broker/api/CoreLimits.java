package broker.api;

import java.time.Duration;

/** The limits that keep a broker's memory bounded. The core enforces them, whatever an API lets through. */
public final class CoreLimits {
    /** Partitions of all topics together. Each is a Raft group, with its own threads, buffers and heartbeats. */
    public static final int MAX_PARTITIONS = 64;

    /** Brokers in a cluster. Each is a voter in the metadata group. */
    public static final int MAX_BROKERS = 7;

    /** Consumer groups in a cluster. */
    public static final int MAX_GROUPS = 10_000;

    /** Committed offsets of all groups together. */
    public static final int MAX_OFFSETS = 100_000;

    /** How long a group keeps its offsets without members or commits. Kafka's default is the same. */
    public static final Duration GROUP_EXPIRY = Duration.ofDays(7);

    /** The encoded size of one append. */
    public static final int MAX_APPEND_BYTES = 2 << 20;

    /** A read stops at the first record that takes it past this encoded size. */
    public static final int MAX_READ_BYTES = 1 << 20;

    /** Producers of each API that a partition remembers. It refuses further ones. */
    public static final int MAX_PRODUCERS = 10_000;

    /** How long a partition remembers an idle producer. Kafka's default is the same. */
    public static final Duration PRODUCER_EXPIRY = Duration.ofDays(1);

    /** The same for a partition at {@link #MAX_PRODUCERS}. By default, Kafka's clients retry for 2 to 5 minutes. */
    public static final Duration PRODUCER_EXPIRY_WHEN_FULL = Duration.ofMinutes(15);

    /** Appends that a partition remembers per producer. An older one can no longer be retried. */
    public static final int REMEMBERED_APPENDS = 5;

    /** The smallest retention of a topic. */
    public static final long MIN_RETENTION_BYTES = 64 << 10;

    /** A leader refuses appends while its disk has less free space than this, plus 1 MiB for each Raft group. */
    public static final long MIN_FREE_DISK_BYTES = 16 << 20;

    private CoreLimits() {}
}
