package broker.kafka;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.common.message.JoinGroupRequestData;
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

    private boolean hasAskedForAssignment;
    private long lastSeenNanos;

    GroupMember(String id, JoinGroupRequestData request) {
        this.id = id;
        this.request = request;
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
