package broker.api;

import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;

/**
 * What a group coordinator keeps in the replicated metadata. Only the controller can write it: on any other broker,
 * a write fails as unavailable.
 */
public interface GroupStore {
    /** The generation of a consumer that chooses its own partitions, and has joined no group. */
    int NO_GENERATION = -1;

    /** A committed offset, with any text that the consumer has attached. */
    record Position(long offset, String note) {}

    /** Returns the Raft term in which this broker is the controller, or nothing if it is not. */
    OptionalLong controllerTerm();

    /** Returns the ids of all groups. Only the controller's copy is up to date. */
    Set<String> ids();

    /** Returns what was last saved, or nothing if the group does not exist. */
    Optional<Roster> roster(String group);

    /** From now on, no other generation can commit. A group with neither members nor offsets ceases to exist. */
    void save(String group, Roster roster) throws BrokerException;

    /** Deletes a group with its offsets. */
    void delete(String group) throws BrokerException;

    /** Deletes some of a group's offsets. */
    void deleteOffsets(String group, Set<PartitionId> partitions) throws BrokerException;

    /** Sets a group's offsets, all or none, forwards or backwards, unless a later generation has begun. */
    void commit(String group, int generation, Map<PartitionId, Position> positions) throws BrokerException;

    /** Returns a group's offsets, including every commit that was acknowledged before the call. */
    Map<PartitionId, Position> positions(String group) throws BrokerException;
}
