package broker.core;

import broker.api.BrokerException;
import broker.api.BrokerException.Kind;
import broker.api.CoreLimits;
import broker.api.GroupStore;
import broker.api.PartitionId;
import broker.metadata.Command;
import broker.raft.Group;
import java.util.Map;
import java.util.OptionalLong;

/** Keeps the generations and offsets of consumer groups in the metadata group. */
final class ReplicatedGroups implements GroupStore {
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
    public int beginGeneration(String group) throws BrokerException {
        int generation = cluster.metadata().generation(group) + 1;
        write(new Command.BeginGeneration(group, generation));
        return generation;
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
            throw new BrokerException(
                    Kind.INVALID, "A cluster holds at most " + CoreLimits.MAX_GROUPS + " consumer groups.");
        }
    }
}
