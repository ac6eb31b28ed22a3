package broker.api;

import java.util.Optional;

/** A request failed. The message is written for the client. */
public final class BrokerException extends Exception {
    private static final long serialVersionUID = 1;

    /** Why the request failed. Only {@link #OUTCOME_UNKNOWN} can have changed anything. */
    public enum Kind {
        /** Another broker leads the partition: see {@link BrokerException#leader()}. */
        NOT_LEADER,
        /** There is no leader or no majority at the moment. A retry is safe. */
        UNAVAILABLE,
        /** The write was proposed but not confirmed. It may have happened, or may still happen. */
        OUTCOME_UNKNOWN,
        /** The topic or partition does not exist. */
        NOT_FOUND,
        /** The topic exists with other settings. */
        TOPIC_CONFLICT,
        /** The topic is marked for deletion, and its name is not free yet. */
        DELETION_PENDING,
        /** The sequence number is out of order, too old to retry, or was used for other records. */
        SEQUENCE_CONFLICT,
        /** The producer has since used a higher epoch. */
        STALE_EPOCH,
        /** The partition cannot remember another producer yet. */
        TOO_MANY_PRODUCERS,
        /** The consumer group has since begun another generation. */
        STALE_GENERATION,
        /** Retention has deleted the offset. */
        OFFSET_OUT_OF_RANGE,
        /** A value is out of range, or the request would exceed one of the {@link CoreLimits}. */
        INVALID,
        /** This broker's disk is nearly full. Reads and deletions still work. */
        DISK_FULL
    }

    private final Kind kind;
    private final String leader;

    public BrokerException(Kind kind, String message) {
        this(kind, message, null);
    }

    private BrokerException(Kind kind, String message, String leader) {
        super(message);
        this.kind = kind;
        this.leader = leader;
    }

    public static BrokerException notLeader(PartitionId partition, String leader) {
        return new BrokerException(Kind.NOT_LEADER, "Broker " + leader + " leads partition " + partition + ".", leader);
    }

    public Kind kind() {
        return kind;
    }

    public boolean mayHaveHappened() {
        return kind == Kind.OUTCOME_UNKNOWN;
    }

    /** Returns the node id of the last known leader. Present exactly for {@link Kind#NOT_LEADER}. */
    public Optional<String> leader() {
        return Optional.ofNullable(leader);
    }
}
