import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import node.MonotonicClock;
import node.Notice;

/**
 * Before a node starts an election, it asks whether a majority has lost its leader too (section 9.6 of Ongaro's
 * dissertation). A node that is cut off or paused therefore keeps its term, and does not depose a healthy leader when
 * it comes back.
 */
final class PreVotes {
    /** The term is the sender's current one. Granting a pre-vote promises nothing. */
    record PreVote(long term, long lastLogIndex, long lastLogTerm) implements Notice {}

    record PreVoteReply(long term, boolean voteGranted) implements Notice {}

    private final ElectionNode node;
    private final Runnable startElection;
    private final MonotonicClock clock;

    /** By voter, the term in which it has granted its pre-vote. */
    private final Map<String, Long> granted = new HashMap<>();

    private Duration lastHeartbeat = Duration.ZERO;

    /** @param startElection runs once a majority has granted its pre-votes */
    PreVotes(ElectionNode node, Runnable startElection) {
        this.node = node;
        this.startElection = startElection;
        this.clock = new MonotonicClock(node);
    }

    void heardFromLeader() {
        lastHeartbeat = clock.now();
    }

    /** Asks the other members. The node calls this when its election timer fires. */
    void ask() {
        node.role = ElectionNode.Role.FOLLOWER;
        node.leader = null;
        granted.clear();
        node.resetElectionTimer();
        ElectionNode.RequestVote vote = node.voteRequest();
        var request = new PreVote(vote.term(), vote.lastLogIndex(), vote.lastLogTerm());
        node.otherMembers().forEach(peer -> node.send(peer, request));
        receiveReply(new PreVoteReply(node.currentTerm, true), node.id());
    }

    // tag::pre-vote[]
    void receiveRequest(PreVote request, String sender) {
        node.observeTerm(request.term());
        boolean hasRecentHeartbeat = clock.since(lastHeartbeat).compareTo(node.timeouts.election()) < 0;
        boolean hasLeader = node.role == ElectionNode.Role.LEADER || (node.leader != null && hasRecentHeartbeat);
        node.send(sender, new PreVoteReply(node.currentTerm, !hasLeader && couldWin(request)));
    }
    // end::pre-vote[]

    private boolean couldWin(PreVote request) {
        return node.isUpToDate(
                new ElectionNode.RequestVote(request.term(), request.lastLogIndex(), request.lastLogTerm()));
    }

    void receiveReply(PreVoteReply reply, String voter) {
        node.observeTerm(reply.term());
        boolean isAsking = node.role == ElectionNode.Role.FOLLOWER && node.leader == null;
        if (isAsking && reply.term() == node.currentTerm && reply.voteGranted()) {
            granted.put(voter, reply.term());
            if (node.members().stream().filter(this::hasGranted).count() >= node.majority()) {
                startElection.run();
            }
        }
    }

    private boolean hasGranted(String voter) {
        return granted.containsKey(voter) && granted.get(voter) == node.currentTerm;
    }
}
