package broker.metadata;

/**
 * A broker as a member of Raft groups. Raft relies on a member remembering its votes and its log, so a broker that
 * comes back with an empty data directory has a new {@code directoryId} and counts as a different peer.
 */
public record Peer(String nodeId, String directoryId, String raftAddress) {}
