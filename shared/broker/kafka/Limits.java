package broker.kafka;

import broker.api.Heap;
import java.time.Duration;

/** The limits that bound the memory and the time that Kafka clients can take from a broker. */
final class Limits {
    /** Kafka's default. It is far above the limit for a batch, because only a request that we read can get a reply. */
    static final int MAX_FRAME_BYTES = Math.min(100 << 20, Heap.BYTES_IN_FLIGHT);

    /** Lengths and small numbers in one request. Two bytes on the wire can become a hundred on the heap. */
    static final int MAX_FIELDS = 16_384;

    /** For the large requests and the fetch replies of all connections. */
    static final int MAX_BYTES_IN_FLIGHT = Heap.BYTES_IN_FLIGHT;

    /** Kafka's default for {@code message.max.bytes}. It also applies to one record after decompression. */
    static final int MAX_BATCH_BYTES = (1 << 20) + 12;

    static final int MAX_DECOMPRESSED_BYTES = 16 << 20;
    static final int MAX_HEADERS = 1000;

    static final int MAX_MEMBERS_PER_GROUP = 100;
    static final int MAX_MEMBERS = 1000;

    /** For a member's request to join, and for its assignment. */
    static final int MAX_MEMBER_BYTES = 32 << 10;

    /** If its members' subscriptions and assignments average more, a group rebalances under a new coordinator. */
    static final int MAX_REPLICATED_MEMBER_BYTES = 4 << 10;

    static final int MAX_ASSIGNORS = 16;

    /** For a group's id, and for the other names that are replicated with it. */
    static final int MAX_NAME_LENGTH = 255;

    static final int MAX_NOTE_LENGTH = 255;

    static final Duration MIN_SESSION_TIMEOUT = Duration.ofSeconds(6);
    static final Duration MAX_SESSION_TIMEOUT = Duration.ofMinutes(30);
    static final Duration MAX_REBALANCE_TIMEOUT = Duration.ofMinutes(30);
    static final Duration MAX_FETCH_WAIT = Duration.ofSeconds(30);
    static final Duration MAX_DELETION_WAIT = Duration.ofMinutes(10);
    static final Duration IDLE_TIMEOUT = Duration.ofMinutes(10);

    /** For receiving the rest of a request, and for sending a reply. */
    static final Duration TRANSFER_TIMEOUT = Duration.ofSeconds(30);

    /** The same for a transfer that holds memory for which other clients are waiting. */
    static final Duration CONTENDED_TRANSFER_TIMEOUT = Duration.ofSeconds(2);

    private Limits() {}
}
