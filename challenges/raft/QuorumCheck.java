import java.time.Duration;
import java.util.HashSet;
import java.util.Set;
import java.util.function.Supplier;
import node.MonotonicClock;
import node.RpcError;

/**
 * Makes a leader step down if no majority replies to it (section 6.2 of Ongaro's dissertation). A leader that receives
 * nothing can commit nothing, but its heartbeats would prevent an election.
 */
final class QuorumCheck {
    private final ElectionNode leader;
    private final Supplier<Duration> interval;
    private final Runnable resign;
    private final MonotonicClock clock;

    /** The nodes that have replied in this interval, and the leader itself. */
    private final Set<String> responsive = new HashSet<>();

    /** The time of the next check, or null if none is scheduled. */
    private Duration nextCheck;

    /** Whether that check ends the interval. The one before it comes halfway. */
    private boolean isFinalCheck;

    /** @param interval a majority must reply this often */
    QuorumCheck(ElectionNode leader, Supplier<Duration> interval, Runnable resign) {
        this.leader = leader;
        this.interval = interval;
        this.resign = resign;
        this.clock = new MonotonicClock(leader);
    }

    void beginInterval() {
        responsive.clear();
        responsive.add(leader.id());
        isFinalCheck = false;
        nextCheck = clock.now().plus(halfInterval());
    }

    void heardFrom(String peer) {
        responsive.add(peer);
    }

    /** The leader calls this with each heartbeat. */
    void checkIfDue() {
        if (nextCheck != null && clock.now().compareTo(nextCheck) >= 0) {
            check();
        }
    }

    // tag::quorum[]
    private void check() {
        responsive.retainAll(leader.members());
        boolean hasQuorum = responsive.size() > leader.members().size() / 2;
        if (!isFinalCheck) {
            isFinalCheck = true;
            nextCheck = clock.now().plus(halfInterval());
            if (!hasQuorum) {
                leader.otherMembers().forEach(peer -> leader.go(() -> probe(peer)));
            }
        } else if (hasQuorum) {
            beginInterval();
        } else {
            nextCheck = null;
            resign.run();
        }
    }
    // end::quorum[]

    /** Asks for a reply, because a design may send heartbeats that get none. */
    private void probe(String peer) {
        try {
            leader.rpc(peer, new ElectionNode.Status(), halfInterval());
            responsive.add(peer);
        } catch (RpcError _) {
            // The peer does not count towards the quorum.
        }
    }

    private Duration halfInterval() {
        return interval.get().dividedBy(2);
    }
}
