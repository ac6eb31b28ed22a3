package broker.api;

import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * One broker's view of the cluster. It can be slightly out of date.
 *
 * @param self what this broker should gossip about itself
 * @param ready whether this broker has finished joining the metadata group, and knows that group's leader
 * @param controller the node id of the metadata group's leader
 * @param brokers the node ids of the metadata group's voters, alive or not
 * @param offline the brokers that have stopped replying to the controller
 */
public record BrokerStatus(
        LiveMembers.Member self,
        boolean ready,
        Optional<String> controller,
        List<String> brokers,
        Set<String> offline,
        List<Partition> partitions) {

    /**
     * Returns the partitions without a leader. Where this broker has no replica, it knows only the last leader that
     * reported itself, and relies on the failure detector.
     */
    public List<PartitionId> leaderless(LiveMembers members) {
        List<String> live =
                members.get().stream().map(LiveMembers.Member::nodeId).toList();
        return partitions.stream()
                .filter(partition -> partition.leader().isEmpty()
                        || (partition.local().isEmpty()
                                && !live.contains(partition.leader().get())))
                .map(Partition::id)
                .toList();
    }

    /**
     * One partition of the cluster.
     *
     * @param reportedLeader the last leader that reported itself to the controller, which this broker may not reach
     * @param replicas node ids, the preferred leader first
     * @param moving whether the Raft group has yet to adopt {@code replicas}
     * @param local this broker's replica, if it has one
     */
    public record Partition(
            PartitionId id,
            Optional<String> leader,
            Optional<String> reportedLeader,
            List<String> replicas,
            boolean moving,
            Optional<Replica> local) {}

    /** The records in one replica: offsets from {@code startOffset} up to, but not including, {@code endOffset}. */
    public record Replica(long startOffset, long endOffset, long bytes) {}
}
