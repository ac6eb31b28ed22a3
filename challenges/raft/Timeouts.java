import java.time.Duration;

/**
 * How long a Raft node waits for others. All its timeouts follow from one.
 *
 * @param election a follower waits between one and two times this long for its leader
 */
record Timeouts(Duration election) {
    /** How long one attempt to commit a command may take. */
    Duration attempt() {
        return election.multipliedBy(2);
    }

    /** A majority must reply this often. It is long, so that a slow network does not depose a working leader. */
    Duration quorum() {
        return election.multipliedBy(10);
    }
}
