package broker.api;

import java.util.List;
import java.util.Optional;

/**
 * The failure detector's view of the cluster. It is only a hint: the core uses it to find a cluster to join and to
 * place replicas. Raft alone decides who leads and what is committed.
 */
@FunctionalInterface
public interface LiveMembers {
    /**
     * What a broker gossips about itself.
     *
     * @param raftAddress {@code host:port}
     * @param clusterId empty until the broker has started or joined a cluster
     * @param storedBytes the broker's load; it decides between brokers that hold equally many replicas
     */
    record Member(String nodeId, String raftAddress, Optional<String> clusterId, long storedBytes) {}

    /** Returns the live brokers that are in this one's cluster or join it, with or without this one. Must not block. */
    List<Member> get();
}
