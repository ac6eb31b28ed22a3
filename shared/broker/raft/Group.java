package broker.raft;

import broker.metadata.Peer;
import java.io.IOException;
import java.lang.reflect.Method;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeoutException;
import org.apache.ratis.proto.RaftProtos.RaftPeerRole;
import org.apache.ratis.proto.RaftProtos.ServerRpcProto;
import org.apache.ratis.protocol.RaftClientReply;
import org.apache.ratis.protocol.RaftClientRequest;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.protocol.SetConfigurationRequest;
import org.apache.ratis.protocol.TransferLeadershipRequest;
import org.apache.ratis.rpc.CallId;
import org.apache.ratis.server.RaftConfiguration;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.statemachine.StateMachine;
import org.apache.ratis.util.LifeCycle;
import org.apache.ratis.util.ProtoUtils;
import org.apache.ratis.util.function.CheckedSupplier;

/** This broker's member of one Raft group (Ratis calls it a division), in the broker's own terms. */
public final class Group {
    private static final Duration ADMIN_TIMEOUT = Duration.ofSeconds(2);

    /** A follower that has been silent for this many election timeouts no longer holds back the purge. */
    private static final int TIMEOUTS_UNTIL_GIVEN_UP = 10;

    /** A follower that is at most this many entries behind can take over without a noticeable gap. */
    private static final int CAUGHT_UP_ENTRIES = 16;

    private static final Method EVICT_CACHE =
            PatchedGrpc.findMethod("org.apache.ratis.server.raftlog.segmented.SegmentedRaftLog", "checkAndEvictCache");

    private static final Method START_AS_PEER =
            PatchedGrpc.findMethod("org.apache.ratis.server.impl.RaftServerImpl", "startAsPeer", RaftPeerRole.class);

    private record Follower(Peer peer, long silentMillis, long matchIndex) {}

    private final RaftServer.Division division;
    private final LeadershipCheck leadershipCheck;

    Group(RaftServer.Division division) {
        this.division = division;
        this.leadershipCheck = new LeadershipCheck(division);
    }

    /** Returns whether this broker leads the group and has applied every entry of the earlier leaders. */
    public boolean isLeader() {
        return division.getInfo().isLeaderReady() && isOpen();
    }

    /** Returns true if this broker has applied every entry that any leader had acknowledged before this call. */
    public boolean confirmLeadership(Deadline deadline) {
        long term = term();
        return isLeader() && leadershipCheck.confirm(term, deadline);
    }

    /** Ratis closes a member that finds it has been removed from the group. */
    public boolean isOpen() {
        return division.getInfo().isAlive();
    }

    public Optional<Peer> leader() {
        return Optional.ofNullable(division.getInfo().getLeaderId())
                .map(id -> division.getRaftConf().getPeer(id))
                .map(Group::fromRatis);
    }

    public long term() {
        return division.getInfo().getCurrentTerm();
    }

    public List<Peer> members() {
        return division.getRaftConf().getAllPeers().stream()
                .map(Group::fromRatis)
                .distinct()
                .toList();
    }

    /**
     * Returns whether the change that added this broker is complete. Until then the group is in <i>joint consensus</i>:
     * every decision also needs a majority of the old members.
     */
    public boolean hasJoined() {
        RaftConfiguration configuration = division.getRaftConf();
        Collection<RaftPeer> previous = configuration.getPreviousPeers();
        return containsSelf(previous.isEmpty() ? configuration.getCurrentPeers() : previous);
    }

    private boolean containsSelf(Collection<RaftPeer> peers) {
        return peers.stream().map(RaftPeer::getId).anyMatch(division.getId()::equals);
    }

    public StateMachine stateMachine() {
        return division.getStateMachine();
    }

    /** Proposes an entry. The future completes once a majority has it on disk and this broker has applied it. */
    public CompletableFuture<RaftClientReply> propose(byte[] entry) {
        return submit(RaftNode.write(division.getId(), id(), entry));
    }

    /**
     * Asks the leader to send its commit index now, instead of with the next entry or heartbeat. Ratis has no call for
     * this, but it is a side effect of a linearizable read on a follower.
     */
    public void requestCommitIndex() {
        submit(RaftNode.request(division.getId(), id(), RaftClientRequest.readRequestType(), new byte[0]));
    }

    private CompletableFuture<RaftClientReply> submit(RaftClientRequest request) {
        try {
            return division.getRaftServer().submitClientRequestAsync(request);
        } catch (IOException e) {
            return CompletableFuture.failedFuture(e);
        }
    }

    /**
     * Changes the members, unless they are no longer {@code current}. Ratis first copies the log to new members, which
     * continues in the background if it takes long. Returns true once the change is committed.
     */
    public boolean changeMembers(List<Peer> current, List<Peer> target) {
        var change = SetConfigurationRequest.Arguments.newBuilder()
                .setMode(SetConfigurationRequest.Mode.COMPARE_AND_SET)
                .setServersInCurrentConf(toRatis(current))
                .setServersInNewConf(toRatis(target))
                .build();
        var request =
                new SetConfigurationRequest(RaftNode.CLIENT, division.getId(), id(), CallId.getAndIncrement(), change);
        return succeeds(() -> division.getRaftServer().setConfigurationAsync(request));
    }

    /** Hands the leadership to a follower. The group accepts no writes in the meantime. */
    public boolean transferLeadership(Peer successor) {
        var request = new TransferLeadershipRequest(
                RaftNode.CLIENT,
                division.getId(),
                id(),
                CallId.getAndIncrement(),
                toRatis(successor).getId(),
                ADMIN_TIMEOUT.toMillis());
        return succeeds(() -> division.getRaftServer().transferLeadershipAsync(request));
    }

    /** Returns whether a member is responsive and nearly up to date. Only the leader knows. */
    public boolean isCaughtUp(Peer peer) {
        long required = Math.max(0, division.getRaftLog().getLastCommittedIndex() - CAUGHT_UP_ENTRIES);
        return members().contains(peer)
                && followers().stream()
                        .filter(follower -> follower.peer().equals(peer))
                        .anyMatch(follower ->
                                follower.silentMillis() < electionTimeoutMillis() && follower.matchIndex() >= required);
    }

    /** Returns whether a follower has not replied for this long. Only the leader knows. */
    public boolean isSilentFor(Peer peer, Duration time) {
        return followers().stream()
                .anyMatch(follower -> follower.peer().equals(peer) && follower.silentMillis() > time.toMillis());
    }

    /** Forces the acknowledgement mark, frees memory, and lets a group without a leader notice that a member is back. */
    void maintain() throws IOException, ReflectiveOperationException {
        replicaOf(division).forceMark();
        voteInJointConsensus();
        // Ratis evicts when it starts a new log file. The old file is not yet on disk then, so it would stay cached.
        EVICT_CACHE.invoke(division.getRaftLog());
        if (leader().isEmpty()) {
            for (RaftPeer peer : division.getRaftConf().getAllPeers()) {
                if (!peer.getId().equals(division.getId())) {
                    PatchedGrpc.reconnect(division, peer.getId());
                }
            }
        }
    }

    /**
     * If a member restarts in the middle of the change that adds or removes it, Ratis 3.3.0 lets it vote only after a
     * leader has called. Between one member and two, no leader can be elected without that vote.
     */
    private void voteInJointConsensus() throws ReflectiveOperationException {
        if (!isWaitingForLeader()) {
            return;
        }
        synchronized (division) { // Ratis holds this lock when a leader's call ends the wait.
            if (isWaitingForLeader() && containsSelf(division.getRaftConf().getAllPeers())) {
                START_AS_PEER.invoke(division, RaftPeerRole.FOLLOWER);
            }
        }
    }

    private boolean isWaitingForLeader() {
        return division.getInfo().getLifeCycleState() == LifeCycle.State.STARTING;
    }

    boolean hasLiveFollowerBefore(long index) {
        long patience = TIMEOUTS_UNTIL_GIVEN_UP * electionTimeoutMillis();
        return followers().stream()
                .anyMatch(follower -> follower.silentMillis() < patience && follower.matchIndex() < index);
    }

    boolean hasAppliedAllCommitted() {
        return division.getInfo().getLastAppliedIndex() >= division.getRaftLog().getLastCommittedIndex();
    }

    private List<Follower> followers() {
        long[] matchIndexes = division.getInfo().getFollowerMatchIndices();
        if (matchIndexes == null) {
            return List.of();
        }
        List<ServerRpcProto> contacts =
                division.getInfo().getRoleInfoProto().getLeaderInfo().getFollowerInfoList();
        var followers = new ArrayList<Follower>();
        for (int i = 0; i < Math.min(matchIndexes.length, contacts.size()); i++) {
            Peer peer = fromRatis(ProtoUtils.toRaftPeer(contacts.get(i).getId()));
            followers.add(new Follower(peer, contacts.get(i).getLastRpcElapsedTimeMs(), matchIndexes[i]));
        }
        return followers;
    }

    private long electionTimeoutMillis() {
        return division.properties().minRpcTimeoutMs();
    }

    private RaftGroupId id() {
        return division.getMemberId().getGroupId();
    }

    private static boolean succeeds(CheckedSupplier<CompletableFuture<RaftClientReply>, IOException> request) {
        try {
            return Deadline.after(ADMIN_TIMEOUT).get(request.get()).isSuccess();
        } catch (IOException | ExecutionException | TimeoutException e) {
            return false;
        }
    }

    static CheckpointedStateMachine<?> replicaOf(RaftServer.Division division) {
        return (CheckpointedStateMachine<?>) division.getStateMachine();
    }

    static List<RaftPeer> toRatis(List<Peer> peers) {
        return peers.stream().map(Group::toRatis).toList();
    }

    static RaftPeer toRatis(Peer peer) {
        RaftPeerId id = RaftPeerId.valueOf(peer.nodeId() + "_" + peer.directoryId());
        return RaftPeer.newBuilder().setId(id).setAddress(peer.raftAddress()).build();
    }

    private static Peer fromRatis(RaftPeer peer) {
        String nodeId = nodeIdOf(peer.getId());
        return new Peer(nodeId, peer.getId().toString().substring(nodeId.length() + 1), peer.getAddress());
    }

    static String nodeIdOf(RaftPeerId peer) {
        String id = peer.toString();
        return id.substring(0, id.lastIndexOf('_'));
    }
}
