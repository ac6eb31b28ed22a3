package broker.kafka;

import broker.api.BrokerException;
import broker.api.BrokerException.Kind;
import broker.api.GroupStore;
import broker.api.Roster;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import org.apache.kafka.common.GroupState;
import org.apache.kafka.common.message.JoinGroupRequestData;
import org.apache.kafka.common.message.JoinGroupRequestData.JoinGroupRequestProtocol;
import org.apache.kafka.common.message.JoinGroupResponseData;
import org.apache.kafka.common.message.JoinGroupResponseData.JoinGroupResponseMember;
import org.apache.kafka.common.protocol.Errors;

/**
 * The members of one consumer group. When one comes or goes, the group <i>rebalances</i> in two phases:
 *
 * <ol>
 *   <li>Every member learns of it from the reply to its next heartbeat, and joins again. Then a new generation begins.
 *   <li>The oldest member, the group's leader, divides the partitions, and every member asks for its share.
 * </ol>
 *
 * <p>The group saves its {@link Roster} at the end of each phase, before any member learns the result. So the next
 * coordinator knows every member that may be reading a partition. This class is not thread-safe.
 */
final class ConsumerGroup {
    /** The sender of a request. The instance id is null unless the consumer has a {@code group.instance.id}. */
    record Caller(String memberId, String instanceId, int generation) {}

    /** What an administrator sees. */
    record Description(GroupState state, Roster roster) {}

    /** Makes a roster durable. */
    @FunctionalInterface
    interface Store {
        void save(Roster roster) throws BrokerException;
    }

    private enum Phase {
        JOINING,
        ASSIGNING,
        STABLE
    }

    private static final byte[] NOTHING = {};

    private final Store store;
    private final LongSupplier nanoClock;
    private final SequencedMap<String, GroupMember> members = new LinkedHashMap<>();

    /** The ids of consumers that have yet to join, and when each expires. */
    private final Map<String, Long> invitations = new HashMap<>();

    private Phase phase;
    private long phaseStartNanos;
    private int generation;
    private String protocolType;
    private String assignor;
    private boolean mayHaveSavedMembers;

    /** Continues from a saved roster. Each of its members gets a whole session to find this coordinator. */
    ConsumerGroup(Roster saved, Store store, LongSupplier nanoClock) {
        this.store = store;
        this.nanoClock = nanoClock;
        generation = saved.generation();
        protocolType = saved.protocolType();
        assignor = saved.assignor();
        enter(saved.hasAssignments() || saved.members().isEmpty() ? Phase.STABLE : Phase.JOINING);
        saved.members().forEach(member -> members.put(member.id(), GroupMember.restore(saved, member)));
        members.values().forEach(member -> member.seenAt(phaseStartNanos));
        mayHaveSavedMembers = !members.isEmpty();
    }

    /** Returns whether the saved roster says all that there is to know. */
    boolean isVacant() {
        return size() == 0 && !mayHaveSavedMembers;
    }

    Description describe() {
        if (members.isEmpty()) {
            return new Description(GroupState.EMPTY, rosterOf(generation));
        }
        return switch (phase) {
            case JOINING -> new Description(GroupState.PREPARING_REBALANCE, rosterOf(generation));
            case ASSIGNING -> new Description(GroupState.COMPLETING_REBALANCE, rosterOf(generation));
            case STABLE -> new Description(GroupState.STABLE, rosterWith(member -> member.assignment.resultNow()));
        };
    }

    int size() {
        return members.size() + invitations.size();
    }

    /** Returns the id with which a new consumer can join. */
    String invite(JoinGroupRequestData request) {
        requireCompatible(request);
        String id = UUID.randomUUID().toString();
        invitations.put(id, nanoClock.getAsLong() + TimeUnit.MILLISECONDS.toNanos(request.sessionTimeoutMs()));
        return id;
    }

    CompletableFuture<JoinGroupResponseData> join(String memberId, JoinGroupRequestData request, Roster.Client client) {
        requireCompatible(request);
        if (invitations.containsKey(memberId)) {
            invitations.remove(memberId);
            removeIf(member -> member.hasInstanceId(request.groupInstanceId()), Errors.FENCED_INSTANCE_ID);
        } else {
            find(memberId, request.groupInstanceId()).refuse(Errors.REBALANCE_IN_PROGRESS);
        }
        startRebalance();
        var member = new GroupMember(memberId, request, client);
        protocolType = request.protocolType();
        members.put(memberId, member);
        advance();
        return member.joined;
    }

    /** Returns the caller's share. Only the leader's {@code assignments} count. */
    CompletableFuture<byte[]> sync(Caller caller, Map<String, byte[]> assignments) {
        GroupMember member = accept(caller, Phase.JOINING);
        if (phase == Phase.ASSIGNING && member == leader()) {
            assign(each -> assignments.getOrDefault(each.id, NOTHING));
        }
        return member.askForAssignment();
    }

    private void assign(Function<GroupMember, byte[]> shares) {
        Roster roster = rosterWith(shares);
        int bytes = roster.members().stream()
                .mapToInt(member -> member.subscription().length + member.assignment().length)
                .sum();
        try {
            if (bytes <= members.size() * Limits.MAX_REPLICATED_MEMBER_BYTES) {
                store.save(roster);
            }
        } catch (BrokerException e) {
            startRebalance();
            return;
        }
        enter(Phase.STABLE);
        members.values().forEach(member -> member.assignment.complete(shares.apply(member)));
    }

    void heartbeat(Caller caller) {
        accept(caller, Phase.JOINING);
    }

    /** A member may commit until the next generation begins. An outsider may commit only while the group is empty. */
    void checkCommit(Caller caller) {
        if (caller.generation() != GroupStore.NO_GENERATION || !members.isEmpty()) {
            accept(caller, Phase.ASSIGNING);
        }
    }

    /** An administrator names a static member by its instance id alone. */
    void leave(String memberId, String instanceId) {
        if (invitations.containsKey(memberId)) {
            invitations.remove(memberId);
            return;
        }
        GroupMember member =
                staticMember(instanceId).filter(_ -> memberId.isEmpty()).orElseGet(() -> find(memberId, instanceId));
        removeIf(member::equals, Errors.UNKNOWN_MEMBER_ID);
        advance();
    }

    Optional<GroupMember> staticMember(String instanceId) {
        return members.values().stream()
                .filter(member -> member.hasInstanceId(instanceId))
                .findAny();
    }

    void dissolve(Errors reason) {
        removeIf(_ -> true, reason);
    }

    /** Removes the members whose time is up, and begins the next generation if all others have joined. */
    void advance() {
        long now = nanoClock.getAsLong();
        invitations.values().removeIf(expiry -> now - expiry > 0);
        removeIf(member -> member.hasExpiredAt(now), Errors.UNKNOWN_MEMBER_ID);
        long timeoutMillis = members.values().stream()
                .mapToLong(GroupMember::rebalanceTimeoutMillis)
                .max()
                .orElse(0);
        if (phase != Phase.STABLE && now - phaseStartNanos > TimeUnit.MILLISECONDS.toNanos(timeoutMillis)) {
            removeIf(member -> !member.isWaiting(), Errors.UNKNOWN_MEMBER_ID);
        }
        if (phase == Phase.JOINING
                && !members.isEmpty()
                && members.values().stream().allMatch(GroupMember::isWaiting)) {
            beginGeneration();
        }
        if (members.isEmpty() && mayHaveSavedMembers) {
            saveAsEmpty();
        }
    }

    private void saveAsEmpty() {
        try {
            store.save(rosterOf(generation));
            mayHaveSavedMembers = false;
        } catch (BrokerException e) {
            mayHaveSavedMembers = e.kind() != Kind.INVALID; // A group that does not fit has never been saved.
        }
    }

    private void beginGeneration() {
        assignor = commonAssignor(leader().request).orElseThrow();
        mayHaveSavedMembers = true;
        try {
            store.save(rosterOf(generation + 1));
        } catch (BrokerException e) {
            if (e.kind() == Kind.INVALID) {
                dissolve(ErrorCodes.ofGroup(e));
            } else {
                enter(Phase.JOINING);
                members.values().forEach(member -> member.refuse(ErrorCodes.ofGroup(e)));
            }
            return;
        }
        generation++;
        enter(Phase.ASSIGNING);
        for (GroupMember member : members.values()) {
            member.joined.complete(new JoinGroupResponseData()
                    .setGenerationId(generation)
                    .setProtocolName(assignor)
                    .setLeader(leader().id)
                    .setMemberId(member.id)
                    .setMembers(member == leader() ? subscriptions() : List.of()));
        }
    }

    private Roster rosterOf(int number) {
        List<Roster.Member> list = members.values().stream()
                .map(member -> member.describe(NOTHING, NOTHING))
                .toList();
        return new Roster(number, protocolType, members.isEmpty() ? "" : assignor, false, list);
    }

    private Roster rosterWith(Function<GroupMember, byte[]> shares) {
        List<Roster.Member> list = members.values().stream()
                .map(member -> member.describe(member.subscriptionFor(assignor), shares.apply(member)))
                .toList();
        return new Roster(generation, protocolType, assignor, true, list);
    }

    private List<JoinGroupResponseMember> subscriptions() {
        return members.values().stream()
                .map(member -> new JoinGroupResponseMember()
                        .setMemberId(member.id)
                        .setGroupInstanceId(member.request.groupInstanceId())
                        .setMetadata(member.subscriptionFor(assignor)))
                .toList();
    }

    private void requireCompatible(JoinGroupRequestData request) {
        boolean hasSameType = members.isEmpty() || protocolType.equals(request.protocolType());
        if (!hasSameType || commonAssignor(request).isEmpty()) {
            throw Errors.INCONSISTENT_GROUP_PROTOCOL.exception();
        }
    }

    /** Returns the first of the request's ways to divide partitions, such as "range", that every member knows. */
    private Optional<String> commonAssignor(JoinGroupRequestData request) {
        return request.protocols().stream()
                .map(JoinGroupRequestProtocol::name)
                .filter(name -> members.values().stream()
                        .allMatch(member -> member.request.protocols().find(name) != null))
                .findFirst();
    }

    /** Returns the caller's member and renews its session. Throws if the caller has to join again. */
    private GroupMember accept(Caller caller, Phase forbidden) {
        GroupMember member = find(caller.memberId(), caller.instanceId());
        if (caller.generation() != generation) {
            throw Errors.ILLEGAL_GENERATION.exception();
        }
        member.seenAt(nanoClock.getAsLong());
        if (phase == forbidden) {
            throw Errors.REBALANCE_IN_PROGRESS.exception();
        }
        return member;
    }

    private GroupMember find(String memberId, String instanceId) {
        if (members.containsKey(memberId)) {
            return members.get(memberId);
        }
        boolean isReplaced = staticMember(instanceId).isPresent();
        throw (isReplaced ? Errors.FENCED_INSTANCE_ID : Errors.UNKNOWN_MEMBER_ID).exception();
    }

    private GroupMember leader() {
        return members.firstEntry().getValue();
    }

    private void removeIf(Predicate<GroupMember> condition, Errors reason) {
        for (GroupMember member : members.values().stream().filter(condition).toList()) {
            members.remove(member.id);
            member.refuse(reason);
            startRebalance();
        }
    }

    private void startRebalance() {
        if (phase != Phase.JOINING) {
            enter(Phase.JOINING);
            members.values().forEach(member -> member.refuse(Errors.REBALANCE_IN_PROGRESS));
        }
    }

    /** A new phase ends every wait, so the sessions of the waiting members start again. */
    private void enter(Phase next) {
        phase = next;
        phaseStartNanos = nanoClock.getAsLong();
        members.values().stream().filter(GroupMember::isWaiting).forEach(member -> member.seenAt(phaseStartNanos));
    }
}
