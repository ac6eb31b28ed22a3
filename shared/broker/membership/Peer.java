package broker.membership;

import broker.api.LiveMembers;

/**
 * What a broker publishes about itself.
 *
 * @param url where it serves HTTP
 * @param member its name, Raft address, cluster and load
 */
public record Peer(String url, LiveMembers.Member member) {
    public String nodeId() {
        return member.nodeId();
    }
}
