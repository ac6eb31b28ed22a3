package broker.kafka;

import broker.api.BrokerException;
import broker.api.GroupStore;
import broker.api.PartitionId;
import broker.api.Roster;
import broker.kafka.ConsumerGroup.Caller;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.LongSupplier;
import org.apache.kafka.common.GroupState;
import org.apache.kafka.common.errors.ApiException;
import org.apache.kafka.common.errors.GroupIdNotFoundException;
import org.apache.kafka.common.errors.NotCoordinatorException;
import org.apache.kafka.common.message.HeartbeatRequestData;
import org.apache.kafka.common.message.HeartbeatResponseData;
import org.apache.kafka.common.message.JoinGroupRequestData;
import org.apache.kafka.common.message.JoinGroupResponseData;
import org.apache.kafka.common.message.LeaveGroupRequestData.MemberIdentity;
import org.apache.kafka.common.message.LeaveGroupResponseData;
import org.apache.kafka.common.message.LeaveGroupResponseData.MemberResponse;
import org.apache.kafka.common.message.SyncGroupRequestData;
import org.apache.kafka.common.message.SyncGroupRequestData.SyncGroupRequestAssignment;
import org.apache.kafka.common.message.SyncGroupResponseData;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.protocol.ObjectSerializationCache;
import org.apache.kafka.common.requests.JoinGroupRequest;
import org.apache.kafka.common.requests.LeaveGroupRequest;
import org.apache.kafka.common.requests.LeaveGroupResponse;

/**
 * Holds the {@link ConsumerGroup}s while this broker is the controller. A new controller continues from their saved
 * rosters, so members keep their partitions and go on committing.
 *
 * <p>Each group has a lock of its own, because a change to it waits for a Raft write.
 */
final class GroupCoordinator {
    /** The lock of one group id. It outlasts a term, so that a group is not loaded while its last write is under way. */
    private static final class Slot {
        OptionalLong term = OptionalLong.empty();

        /** Null while there is no term. */
        ConsumerGroup group;

        int countedMembers;
    }

    private final GroupStore store;
    private final LongSupplier nanoClock;
    private final Map<String, Slot> slots = new ConcurrentHashMap<>();
    private final AtomicInteger members = new AtomicInteger();

    /** The term in which {@link #advance} last loaded all groups. */
    private OptionalLong loadedTerm = OptionalLong.empty();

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
        return await(withGroup(data.groupId(), group -> startJoin(group, data, request.version(), client)));
    }

    private static boolean isTooLong(String name) {
        return name != null && name.length() > Limits.MAX_NAME_LENGTH;
    }

    /** A newer client gets its id first, so that a retry of the long wait does not add a second member. */
    private CompletableFuture<JoinGroupResponseData> startJoin(
            ConsumerGroup group, JoinGroupRequestData request, short version, Roster.Client client) {
        if (!request.memberId().isEmpty()) {
            return group.join(request.memberId(), request, client);
        }
        boolean isFull = members.get() >= Limits.MAX_MEMBERS || group.size() >= Limits.MAX_MEMBERS_PER_GROUP;
        if (isFull && group.staticMember(request.groupInstanceId()).isEmpty()) {
            throw Errors.GROUP_MAX_SIZE_REACHED.exception();
        }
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
        return new SyncGroupResponseData()
                .setAssignment(await(withGroup(request.groupId(), group -> group.sync(caller, assignments))));
    }

    HeartbeatResponseData heartbeat(HeartbeatRequestData request) {
        var caller = new Caller(request.memberId(), request.groupInstanceId(), request.generationId());
        inGroup(request.groupId(), group -> group.heartbeat(caller));
        return new HeartbeatResponseData();
    }

    /** From version 3 on, a request can name several members, and each has a result of its own. */
    LeaveGroupResponseData leave(LeaveGroupRequest request) {
        var results = new ArrayList<MemberResponse>();
        inGroup(request.data().groupId(), group -> {
            for (MemberIdentity member : request.members()) {
                var result = new MemberResponse()
                        .setMemberId(member.memberId())
                        .setGroupInstanceId(member.groupInstanceId());
                results.add(result);
                try {
                    group.leave(member.memberId(), member.groupInstanceId());
                } catch (ApiException e) {
                    result.setErrorCode(Errors.forException(e).code());
                }
            }
        });
        return new LeaveGroupResponse(results, Errors.NONE, 0, request.version()).data();
    }

    void checkCommit(String groupId, Caller caller) {
        inGroup(groupId, group -> group.checkCommit(caller));
    }

    /** @throws GroupIdNotFoundException if the group does not exist */
    ConsumerGroup.Description describe(String id) {
        return withGroup(id, group -> describe(id, group));
    }

    private ConsumerGroup.Description describe(String id, ConsumerGroup group) {
        if (group.isVacant() && store.roster(id).isEmpty()) {
            throw new GroupIdNotFoundException("Group " + id + " not found.");
        }
        return group.describe();
    }

    Map<String, ConsumerGroup.Description> describeAll() {
        var descriptions = new TreeMap<String, ConsumerGroup.Description>();
        try {
            requireTerm(store.controllerTerm());
            store.ids().forEach(id -> descriptions.put(id, withGroup(id, ConsumerGroup::describe)));
        } catch (NotCoordinatorException e) {
            throw Errors.COORDINATOR_LOAD_IN_PROGRESS.exception();
        }
        return descriptions;
    }

    void delete(String id) {
        inGroup(id, group -> {
            if (describe(id, group).state() != GroupState.EMPTY) {
                throw Errors.NON_EMPTY_GROUP.exception();
            }
            try {
                store.delete(id);
            } catch (BrokerException e) {
                throw ErrorCodes.ofGroup(e).exception();
            }
        });
    }

    /** Lets {@code choice} pick the partitions while no member can join. */
    void deleteOffsets(String id, Function<Roster, Set<PartitionId>> choice) {
        inGroup(id, group -> {
            try {
                store.deleteOffsets(id, choice.apply(describe(id, group).roster()));
            } catch (BrokerException e) {
                throw ErrorCodes.ofGroup(e).exception();
            }
        });
    }

    /** Applies the timeouts of all groups. One timer calls this, because dead members send no requests. */
    void advance() {
        var ids = new HashSet<>(slots.keySet());
        OptionalLong term = store.controllerTerm();
        if (term.isPresent() && !term.equals(loadedTerm)) {
            ids.addAll(store.ids());
        }
        loadedTerm = term;
        for (String id : ids) {
            try {
                inGroup(id, _ -> {});
            } catch (NotCoordinatorException _) {
                // The group has been dissolved, and its members look for the next coordinator.
            }
        }
    }

    void requireCoordinatorOf(String groupId) {
        requireValid(groupId);
        requireTerm(store.controllerTerm());
    }

    private static void requireValid(String groupId) {
        if (groupId.isEmpty() || isTooLong(groupId)) {
            throw Errors.INVALID_GROUP_ID.exception();
        }
    }

    private static void requireTerm(OptionalLong term) {
        if (term.isEmpty()) {
            throw Errors.NOT_COORDINATOR.exception();
        }
    }

    private void inGroup(String id, Consumer<ConsumerGroup> action) {
        withGroup(id, group -> {
            action.accept(group);
            return group;
        });
    }

    /** Runs an action under the group's lock, after its timeouts. A vacant group is not kept in memory. */
    private <T> T withGroup(String id, Function<ConsumerGroup, T> action) {
        requireValid(id);
        while (true) {
            Slot slot = slots.computeIfAbsent(id, _ -> new Slot());
            synchronized (slot) {
                if (slots.get(id) != slot) {
                    continue; // It was dropped while we waited.
                }
                try {
                    followTerm(id, slot);
                    slot.group.advance();
                    return action.apply(slot.group);
                } finally {
                    int size = slot.group == null ? 0 : slot.group.size();
                    members.addAndGet(size - slot.countedMembers);
                    slot.countedMembers = size;
                    if (slot.group == null || slot.group.isVacant()) {
                        slots.remove(id);
                    }
                }
            }
        }
    }

    /** Loads the group again in each term, because another broker may have coordinated it in between. */
    private void followTerm(String id, Slot slot) {
        OptionalLong term = store.controllerTerm();
        if (slot.group != null && !term.equals(slot.term)) {
            slot.group.dissolve(Errors.NOT_COORDINATOR);
            slot.group = null;
        }
        requireTerm(term);
        if (slot.group == null) {
            Roster saved = store.roster(id).orElse(Roster.empty(0));
            slot.group = new ConsumerGroup(saved, roster -> store.save(id, roster), nanoClock);
            slot.term = term;
        }
    }

    private static <T> T await(CompletableFuture<T> reply) throws InterruptedException {
        try {
            return reply.get();
        } catch (ExecutionException e) {
            throw (ApiException) e.getCause();
        }
    }
}
