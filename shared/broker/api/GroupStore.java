package broker.api;

import java.util.Map;
import java.util.OptionalLong;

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

    /** Starts and returns the group's next generation. From then on, no earlier one can commit. */
    int beginGeneration(String group) throws BrokerException;

    /** Sets a group's offsets, all or none, forwards or backwards, unless a later generation has begun. */
    void commit(String group, int generation, Map<PartitionId, Position> positions) throws BrokerException;

    /** Returns a group's offsets, including every commit that was acknowledged before the call. */
    Map<PartitionId, Position> positions(String group) throws BrokerException;
}
