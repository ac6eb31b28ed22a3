package broker.membership;

import broker.api.LiveMembers;
import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.OptionalInt;

/**
 * What a broker publishes about itself.
 *
 * @param url where it serves HTTP
 * @param kafkaPort where it serves Kafka clients, on the same host, if it does
 * @param member its name, Raft address, cluster and load
 */
public record Peer(
        String url,
        @JsonInclude(JsonInclude.Include.NON_ABSENT) OptionalInt kafkaPort,
        LiveMembers.Member member) {
    public String nodeId() {
        return member.nodeId();
    }
}
