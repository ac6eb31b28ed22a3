package broker.metadata;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.List;
import java.util.stream.Stream;

/**
 * Where a Raft group should run. A change takes two steps: the controller <i>moves</i> the assignment, and the group's
 * leader <i>settles</i> it once Raft has adopted the new members. Only then may a former member delete its copy.
 *
 * @param version counts the moves, so that a command based on an older assignment can be ignored
 * @param replicas the desired members, the preferred leader first
 * @param leaving former replicas that may still be members
 * @param founders the members that the group starts with; empty once a move has settled, so that a broker that gets
 *     its replica back later cannot found the group a second time
 * @param moving whether the latest move has yet to settle
 * @param leader the node id of the last leader that reported itself, or null
 * @param leaderTerm the Raft term of that report
 * @param incarnation tells the topic from deleted ones of the same name: the number of deletions before its creation
 */
public record Assignment(
        int version,
        List<Peer> replicas,
        List<Peer> leaving,
        List<Peer> founders,
        boolean moving,
        String leader,
        long leaderTerm,
        @JsonInclude(JsonInclude.Include.NON_DEFAULT) int incarnation) {

    static final Assignment NONE = of(List.of(), 0);

    static Assignment of(List<Peer> replicas, int incarnation) {
        return new Assignment(0, replicas, List.of(), replicas, false, null, 0, incarnation);
    }

    /** Returns the peers that must keep a copy of the group. */
    public List<Peer> holders() {
        return Stream.concat(replicas.stream(), leaving.stream()).toList();
    }

    /** Returns whether the broker holds a copy, with its current data directory or with an earlier one. */
    public boolean involves(String nodeId) {
        return holders().stream().anyMatch(peer -> peer.nodeId().equals(nodeId));
    }

    Assignment moveTo(List<Peer> target) {
        List<Peer> removed =
                holders().stream().filter(peer -> !target.contains(peer)).toList();
        return new Assignment(version + 1, target, removed, founders, true, leader, leaderTerm, incarnation);
    }

    Assignment settle() {
        return new Assignment(version, replicas, List.of(), List.of(), false, leader, leaderTerm, incarnation);
    }

    Assignment withLeader(String nodeId, long term) {
        return new Assignment(version, replicas, leaving, founders, moving, nodeId, term, incarnation);
    }
}
