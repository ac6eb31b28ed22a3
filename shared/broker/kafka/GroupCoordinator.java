package broker.kafka;

import broker.api.BrokerException;
import broker.api.GroupStore;
import broker.api.PartitionId;
import broker.api.Roster;
import broker.kafka.ConsumerGroup.Caller;
import java.util.HashMap;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.function.Function;
import java.util.function.LongSupplier;
import org.apache.kafka.common.GroupState;
import org.apache.kafka.common.errors.ApiException;
import org.apache.kafka.common.errors.GroupIdNotFoundException;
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
 * Holds the {@link ConsumerGroup}s while this broker is the controller. A new controller continues from their saved
 * rosters, so members keep their partitions and go on committing. One lock guards all groups.
 */
final class GroupCoordinator {
    private final GroupStore store;
    private final LongSupplier nanoClock;
    private final Map<String, ConsumerGroup> groups = new HashMap<>();
    private OptionalLong term = OptionalLong.empty();

    GroupCoordinator(GroupStore store, LongSupplier nanoClock) {
        this.store = store;
        this.nanoClock = nanoClock;
    }

    JoinGroupResponseData join(JoinGroupRequest request, Roster.Client client) throws InterruptedException {
        JoinGroupRequestData data = request.data();
        if (data.sessionTimeoutMs() < Limits.MIN_SESSION_TIMEOUT.toMillis()
                || data.sessionTimeoutMs() > Limits.MAX_SESSION_TIMEOUT.toMillis()) {
            throw Errors.INVALID_SESSION_TIMEOUT.exception();
        }
        if (data.size(new ObjectSerializationCache(), request.version()) > Limits.MAX_MEMBER_BYTES
                || data.protocols().size() > Limits.MAX_ASSIGNORS
                || isTooLong(data.groupInstanceId())
                || isTooLong(data.protocolType())
                || data.protocols().stream().anyMatch(assignor -> isTooLong(assignor.name()))) {
            throw Errors.INVALID_REQUEST.exception();
        }
        return await(startJoin(data, request.version(), client));
    }

    private static boolean isTooLong(String name) {
        return name != null && name.length() > Limits.MAX_NAME_LENGTH;
    }

    /** A newer client gets its id first, so that a retry of the long wait does not add a second member. */
    private synchronized CompletableFuture<JoinGroupResponseData> startJoin(
            JoinGroupRequestData request, short version, Roster.Client client) {
        ConsumerGroup group = group(request.groupId());
        if (!request.memberId().isEmpty()) {
            return group.join(request.memberId(), request, client);
        }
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
        return group.join(memberId, request, client);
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
        return new SyncGroupResponseData().setAssignment(await(assignment));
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

    /** @throws GroupIdNotFoundException if the group does not exist */
    synchronized ConsumerGroup.Description describe(String id) {
        ConsumerGroup group = group(id);
        if (group.isVacant() && store.roster(id).isEmpty()) {
            throw new GroupIdNotFoundException("Group " + id + " not found.");
        }
        return group.describe();
    }

    synchronized Map<String, ConsumerGroup.Description> describeAll() {
        advance();
        if (term.isEmpty()) {
            throw Errors.COORDINATOR_LOAD_IN_PROGRESS.exception();
        }
        var descriptions = new TreeMap<String, ConsumerGroup.Description>();
        store.ids().forEach(id -> descriptions.put(id, find(id).describe()));
        return descriptions;
    }

    synchronized void delete(String id) {
        if (describe(id).state() != GroupState.EMPTY) {
            throw Errors.NON_EMPTY_GROUP.exception();
        }
        try {
            store.delete(id);
        } catch (BrokerException e) {
            throw ErrorCodes.ofGroup(e).exception();
        }
    }

    /** Lets {@code choice} pick the partitions while no member can join. */
    synchronized void deleteOffsets(String id, Function<Roster, Set<PartitionId>> choice) {
        try {
            store.deleteOffsets(id, choice.apply(describe(id).roster()));
        } catch (BrokerException e) {
            throw ErrorCodes.ofGroup(e).exception();
        }
    }

    /** Applies the timeouts of all groups. A timer calls this, because dead members send no requests. */
    synchronized void advance() {
        followTerm();
        groups.values().forEach(ConsumerGroup::advance);
        groups.values().removeIf(ConsumerGroup::isVacant);
    }

    synchronized void requireCoordinatorOf(String groupId) {
        if (groupId.isEmpty() || isTooLong(groupId)) {
            throw Errors.INVALID_GROUP_ID.exception();
        }
        followTerm();
        if (term.isEmpty()) {
            throw Errors.NOT_COORDINATOR.exception();
        }
    }

    /** Loads the groups again in each term, because another broker may have coordinated them in between. */
    private void followTerm() {
        OptionalLong current = store.controllerTerm();
        if (current.equals(term)) {
            return;
        }
        groups.values().forEach(group -> group.dissolve(Errors.NOT_COORDINATOR));
        groups.clear();
        term = current;
        if (term.isPresent()) {
            store.ids().forEach(id -> groups.put(id, find(id)));
        }
    }

    /** Returns the group after applying its timeouts. */
    private ConsumerGroup group(String id) {
        requireCoordinatorOf(id);
        ConsumerGroup group = find(id);
        group.advance();
        return group;
    }

    /** A vacant group is not kept in memory, and an unknown group is vacant. */
    private ConsumerGroup find(String id) {
        if (groups.containsKey(id)) {
            return groups.get(id);
        }
        return new ConsumerGroup(store.roster(id).orElse(Roster.empty(0)), roster -> store.save(id, roster), nanoClock);
    }

    private static <T> T await(CompletableFuture<T> reply) throws InterruptedException {
        try {
            return reply.get();
        } catch (ExecutionException e) {
            throw (ApiException) e.getCause();
        }
    }
}
