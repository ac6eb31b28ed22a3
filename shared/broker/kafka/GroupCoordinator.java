package broker.kafka;

import broker.api.GroupStore;
import broker.kafka.ConsumerGroup.Caller;
import java.util.HashMap;
import java.util.Map;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.LongSupplier;
import org.apache.kafka.common.errors.ApiException;
import org.apache.kafka.common.message.HeartbeatRequestData;
import org.apache.kafka.common.message.HeartbeatResponseData;
import org.apache.kafka.common.message.JoinGroupRequestData;
import org.apache.kafka.common.message.JoinGroupResponseData;
import org.apache.kafka.common.message.LeaveGroupRequestData;
import org.apache.kafka.common.message.LeaveGroupResponseData;
import org.apache.kafka.common.message.SyncGroupRequestData;
import org.apache.kafka.common.message.SyncGroupRequestData.SyncGroupRequestAssignment;
import org.apache.kafka.common.message.SyncGroupResponseData;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.protocol.ObjectSerializationCache;
import org.apache.kafka.common.requests.JoinGroupRequest;

/**
 * Holds the {@link ConsumerGroup}s while this broker is the controller. Only generations and offsets are replicated: a
 * new controller knows no members, so they all join again, and it continues with the next generation.
 *
 * <p>One lock guards all groups. There is no timer: each request, and each waiting member, checks the timeouts.
 */
final class GroupCoordinator {
    private static final long CHECK_INTERVAL_MILLIS = 250;

    private final GroupStore store;
    private final LongSupplier nanoClock;
    private final Map<String, ConsumerGroup> groups = new HashMap<>();
    private OptionalLong term = OptionalLong.empty();

    GroupCoordinator(GroupStore store, LongSupplier nanoClock) {
        this.store = store;
        this.nanoClock = nanoClock;
    }

    JoinGroupResponseData join(JoinGroupRequest request) throws InterruptedException {
        JoinGroupRequestData data = request.data();
        if (data.sessionTimeoutMs() < Limits.MIN_SESSION_TIMEOUT.toMillis()
                || data.sessionTimeoutMs() > Limits.MAX_SESSION_TIMEOUT.toMillis()) {
            throw Errors.INVALID_SESSION_TIMEOUT.exception();
        }
        if (data.size(new ObjectSerializationCache(), request.version()) > Limits.MAX_MEMBER_BYTES
                || data.protocols().size() > Limits.MAX_ASSIGNORS) {
            throw Errors.INVALID_REQUEST.exception();
        }
        return await(data.groupId(), startJoin(data, request.version()));
    }

    /** A newer client gets its id first, so that a retry of the long wait does not add a second member. */
    private synchronized CompletableFuture<JoinGroupResponseData> startJoin(
            JoinGroupRequestData request, short version) {
        ConsumerGroup group = group(request.groupId());
        if (!request.memberId().isEmpty()) {
            return group.join(request.memberId(), request);
        }
        groups.values().forEach(ConsumerGroup::advance);
        groups.values().removeIf(other -> other.size() == 0);
        int members = groups.values().stream().mapToInt(ConsumerGroup::size).sum();
        if (members >= Limits.MAX_MEMBERS || group.size() >= Limits.MAX_MEMBERS_PER_GROUP) {
            throw Errors.GROUP_MAX_SIZE_REACHED.exception();
        }
        groups.put(request.groupId(), group);
        String memberId = group.invite(request);
        if (JoinGroupRequest.requiresKnownMemberId(request, version)) {
            return CompletableFuture.completedFuture(new JoinGroupResponseData()
                    .setErrorCode(Errors.MEMBER_ID_REQUIRED.code())
                    .setMemberId(memberId));
        }
        return group.join(memberId, request);
    }

    SyncGroupResponseData sync(SyncGroupRequestData request) throws InterruptedException {
        var assignments = new HashMap<String, byte[]>();
        for (SyncGroupRequestAssignment each : request.assignments()) {
            if (each.assignment().length > Limits.MAX_MEMBER_BYTES) {
                throw Errors.INVALID_REQUEST.exception();
            }
            assignments.put(each.memberId(), each.assignment());
        }
        var caller = new Caller(request.memberId(), request.groupInstanceId(), request.generationId());
        CompletableFuture<byte[]> assignment;
        synchronized (this) {
            assignment = group(request.groupId()).sync(caller, assignments);
        }
        return new SyncGroupResponseData().setAssignment(await(request.groupId(), assignment));
    }

    synchronized HeartbeatResponseData heartbeat(HeartbeatRequestData request) {
        group(request.groupId())
                .heartbeat(new Caller(request.memberId(), request.groupInstanceId(), request.generationId()));
        return new HeartbeatResponseData();
    }

    synchronized LeaveGroupResponseData leave(LeaveGroupRequestData request) {
        group(request.groupId()).leave(request.memberId());
        return new LeaveGroupResponseData();
    }

    synchronized void checkCommit(String groupId, Caller caller) {
        group(groupId).checkCommit(caller);
    }

    /** Also forgets the groups of an earlier term, because another broker may have coordinated them since. */
    synchronized void requireCoordinatorOf(String groupId) {
        if (groupId.isEmpty() || groupId.length() > Limits.MAX_GROUP_ID_LENGTH) {
            throw Errors.INVALID_GROUP_ID.exception();
        }
        OptionalLong current = store.controllerTerm();
        if (!current.equals(term)) {
            groups.values().forEach(group -> group.dissolve(Errors.NOT_COORDINATOR));
            groups.clear();
            term = current;
        }
        if (term.isEmpty()) {
            throw Errors.NOT_COORDINATOR.exception();
        }
    }

    /** Returns the group after applying its timeouts. An unknown group is empty, and is not kept. */
    private synchronized ConsumerGroup group(String id) {
        requireCoordinatorOf(id);
        ConsumerGroup group =
                groups.containsKey(id) ? groups.get(id) : new ConsumerGroup(() -> store.beginGeneration(id), nanoClock);
        group.advance();
        return group;
    }

    private <T> T await(String groupId, CompletableFuture<T> reply) throws InterruptedException {
        while (true) {
            try {
                return reply.get(CHECK_INTERVAL_MILLIS, TimeUnit.MILLISECONDS);
            } catch (TimeoutException stillWaiting) {
                group(groupId); // A timeout may end the wait.
            } catch (ExecutionException e) {
                throw (ApiException) e.getCause();
            }
        }
    }
}
