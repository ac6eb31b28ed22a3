package broker.kafka;

import broker.api.Roster;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.common.message.JoinGroupRequestData;
import org.apache.kafka.common.message.JoinGroupRequestData.JoinGroupRequestProtocol;
import org.apache.kafka.common.message.JoinGroupResponseData;
import org.apache.kafka.common.protocol.Errors;

/** One consumer in a {@link ConsumerGroup}, from one request to join until the next. */
final class GroupMember {
    final String id;
    final JoinGroupRequestData request;

    /** Completes when all members have joined. */
    final CompletableFuture<JoinGroupResponseData> joined = new CompletableFuture<>();

    /** Completes when the group's leader has divided the partitions. */
    final CompletableFuture<byte[]> assignment = new CompletableFuture<>();

    private final Roster.Client client;
    private boolean hasAskedForAssignment;
    private long lastSeenNanos;

    GroupMember(String id, JoinGroupRequestData request, Roster.Client client) {
        this.id = id;
        this.request = request;
        String clientId = client.id().substring(0, Math.min(client.id().length(), Limits.MAX_NAME_LENGTH));
        this.client = new Roster.Client(clientId, client.host());
    }

    /** Returns a member that has joined an earlier coordinator. */
    static GroupMember restore(Roster roster, Roster.Member saved) {
        var request = new JoinGroupRequestData()
                .setProtocolType(roster.protocolType())
                .setGroupInstanceId(saved.instanceId())
                .setSessionTimeoutMs(saved.sessionTimeoutMillis())
                .setRebalanceTimeoutMs(saved.rebalanceTimeoutMillis());
        request.protocols()
                .add(new JoinGroupRequestProtocol().setName(roster.assignor()).setMetadata(saved.subscription()));
        var member = new GroupMember(saved.id(), request, saved.client());
        member.joined.complete(new JoinGroupResponseData());
        member.assignment.complete(saved.assignment());
        return member;
    }

    Roster.Member describe(byte[] subscription, byte[] share) {
        return new Roster.Member(
                id,
                request.groupInstanceId(),
                client,
                request.sessionTimeoutMs(),
                request.rebalanceTimeoutMs(),
                subscription,
                share);
    }

    byte[] subscriptionFor(String assignor) {
        return request.protocols().find(assignor).metadata();
    }

    void seenAt(long nanos) {
        lastSeenNanos = nanos;
    }

    CompletableFuture<byte[]> askForAssignment() {
        hasAskedForAssignment = true;
        return assignment;
    }

    /** A member sends no heartbeats while it waits for a reply. */
    boolean isWaiting() {
        return !joined.isDone() || (hasAskedForAssignment && !assignment.isDone());
    }

    boolean hasExpiredAt(long nanos) {
        return !isWaiting() && nanos - lastSeenNanos > TimeUnit.MILLISECONDS.toNanos(request.sessionTimeoutMs());
    }

    /** Version 0 of the request has only a session timeout. */
    long rebalanceTimeoutMillis() {
        int asked = request.rebalanceTimeoutMs() < 0 ? request.sessionTimeoutMs() : request.rebalanceTimeoutMs();
        return Math.min(asked, Limits.MAX_REBALANCE_TIMEOUT.toMillis());
    }

    boolean hasInstanceId(String instanceId) {
        return instanceId != null && instanceId.equals(request.groupInstanceId());
    }

    /** Ends any wait with an error. */
    void refuse(Errors error) {
        joined.completeExceptionally(error.exception());
        assignment.completeExceptionally(error.exception());
    }
}
