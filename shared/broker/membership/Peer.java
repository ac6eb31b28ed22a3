package broker.membership;

import broker.api.LiveMembers;
import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.Optional;

/**
 * What a broker publishes about itself.
 *
 * @param url where it serves HTTP
 * @param kafkaAddress the {@code host:port} at which Kafka clients reach it, if it serves them
 * @param member its name, Raft address, cluster and load
 */
public record Peer(
        String url,
        @JsonInclude(JsonInclude.Include.NON_ABSENT) Optional<String> kafkaAddress,
        LiveMembers.Member member) {
    public String nodeId() {
        return member.nodeId();
    }
}
