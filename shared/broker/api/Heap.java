package broker.api;

/** Sizes the broker's caches and buffers from its heap, with room for {@link CoreLimits#MAX_PARTITIONS} partitions. */
public final class Heap {
    public static final int MIN_MEGABYTES = 256;

    private static final long MIB = 1 << 20;
    private static final long BYTES = Runtime.getRuntime().maxMemory();

    /** The size of a file of a Raft log, and of a batch of appends. Ratis keeps each group's last file in memory. */
    public static final int RAFT_FILE_BYTES =
            Math.clamp(BYTES / (4 * CoreLimits.MAX_PARTITIONS), (int) MIB / 2, CoreLimits.MAX_APPEND_BYTES);

    /** How many earlier files of each group stay in memory too, for followers that are behind. */
    public static final int CACHED_RAFT_FILES = BYTES > 1024 * MIB ? 1 : 0;

    /** For the large requests and replies of Kafka's clients. HTTP's get a quarter of this. */
    public static final int BYTES_IN_FLIGHT = Math.clamp((BYTES - 128 * MIB) / 3, 32 << 20, 128 << 20);

    private Heap() {}
}
