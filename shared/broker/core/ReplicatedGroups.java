package broker.core;

import broker.api.BrokerException;
import broker.api.BrokerException.Kind;
import broker.api.CoreLimits;
import broker.api.GroupStore;
import broker.api.PartitionId;
import broker.api.Roster;
import broker.metadata.Command;
import broker.raft.Group;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Keeps the members and offsets of consumer groups in the metadata group. */
final class ReplicatedGroups implements GroupStore {
    static final String FULL = "A cluster holds at most " + CoreLimits.MAX_GROUPS + " consumer groups with "
            + CoreLimits.MAX_OFFSETS + " offsets. Use an existing group, or delete some with kafka-consumer-groups.";

    private static final Logger LOG = LoggerFactory.getLogger(ReplicatedGroups.class);

    private final Cluster cluster;

    ReplicatedGroups(Cluster cluster) {
        this.cluster = cluster;
    }

    @Override
    public OptionalLong controllerTerm() {
        return cluster.metadataGroup().filter(Group::isLeader).stream()
                .mapToLong(Group::term)
                .findAny();
    }

    @Override
    public Set<String> ids() {
        return cluster.metadata().groupIds();
    }

    @Override
    public Optional<Roster> roster(String group) {
        return cluster.metadata().roster(group);
    }

    @Override
    public void save(String group, Roster roster) throws BrokerException {
        write(new Command.SaveRoster(group, roster));
    }

    @Override
    public void delete(String group) throws BrokerException {
        write(new Command.DeleteGroup(group));
    }

    @Override
    public void deleteOffsets(String group, Set<PartitionId> partitions) throws BrokerException {
        write(new Command.DeleteOffsets(group, partitions));
    }

    @Override
    public void commit(String group, int generation, Map<PartitionId, Position> positions) throws BrokerException {
        write(new Command.SetOffsets(group, generation, positions));
    }

    @Override
    public Map<PartitionId, Position> positions(String group) throws BrokerException {
        return cluster.freshMetadata().positions(group);
    }

    private void write(Command command) throws BrokerException {
        Command.Outcome outcome = cluster.submitOnce(command);
        if (outcome == Command.Outcome.CONFLICT) {
            throw new BrokerException(Kind.STALE_GENERATION, "The group has begun another generation.");
        }
        if (outcome == Command.Outcome.LIMIT_REACHED) {
            LOG.warn(FULL); // Kafka's replies to these requests have no room for a message.
            throw new BrokerException(Kind.INVALID, FULL);
        }
    }
}
