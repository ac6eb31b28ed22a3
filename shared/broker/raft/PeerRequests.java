package broker.raft;

import broker.api.FatalException;
import broker.storage.AppendEntry;
import broker.storage.DiskReserve;
import java.io.IOException;
import java.time.Duration;
import java.util.Collections;
import java.util.Map;
import java.util.WeakHashMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeoutException;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto.AppendResult;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotReplyProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotResult;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteReplyProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteRequestProto;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.util.IOUtils;
import org.apache.ratis.util.JavaUtils;
import org.apache.ratis.util.ProtoUtils;
import org.apache.ratis.util.function.CheckedSupplier;

/**
 * Passes other brokers' Raft requests to Ratis, and makes sure that each reply promises only what is on disk.
 *
 * <p>A group's writes reach Ratis one at a time. When a connection breaks, the leader resends entries that may still be
 * waiting for a slow disk here. Ratis 3.3.0 would take them for duplicates, and acknowledge them without waiting.
 */
final class PeerRequests {
    private static final Duration CLOSED_CHECK_INTERVAL = Duration.ofSeconds(1);

    private final RaftServer server;
    private final RaftNode.Listener listener;
    private final DiskReserve reserve;

    /** The keys are weak, so that a deleted group leaves nothing behind. */
    private final Map<RaftServer.Division, Executor> writers = Collections.synchronizedMap(new WeakHashMap<>());

    PeerRequests(RaftServer server, RaftNode.Listener listener, DiskReserve reserve) {
        this.server = server;
        this.listener = listener;
        this.reserve = reserve;
    }

    /**
     * Ratis ignores a vote that reports an empty log, in case the voter has lost its disk. Here such a broker has a new
     * id or refuses to start, so an empty log belongs to a broker that was down when the group began. Its vote must
     * count, so the reply does not report the log.
     */
    RequestVoteReplyProto requestVote(RequestVoteRequestProto request) throws IOException {
        RaftServer.Division division = addresseeOf(request.getServerRequest());
        RequestVoteReplyProto reply = server.requestVote(request);
        if (!request.getPreVote() && reply.getServerReply().getSuccess()) {
            Group.replicaOf(division).forceVote();
        }
        return reply.toBuilder().clearLastEntry().build();
    }

    CompletableFuture<AppendEntriesReplyProto> appendEntries(AppendEntriesRequestProto request) throws IOException {
        RaftServer.Division division = addresseeOf(request.getServerRequest());
        if (request.getEntriesCount() == 0) {
            stopIf(new CommittedLog(division).isContradictedBy(request), division);
            return passToRatis(request); // A heartbeat must not wait for the disk.
        }
        return inTurn(division, () -> append(division, request));
    }

    private AppendEntriesReplyProto append(RaftServer.Division division, AppendEntriesRequestProto request)
            throws IOException {
        stopIf(new CommittedLog(division).isContradictedBy(request), division);
        if (!reserve.admitsCopies() && addsRecords(division, request)) {
            throw new IOException("The disk of " + server.getId() + " is full");
        }
        AppendEntriesReplyProto reply = awaitWhileOpen(division, passToRatis(request));
        if (reply.getResult() == AppendResult.SUCCESS) {
            // Ratis checks the term before it appends. A vote in between was cast without regard to these entries.
            if (termOf(division) != request.getLeaderTerm()) {
                throw new IOException("The term of " + division.getMemberId() + " changed during the append");
            }
            long stored = Math.min(reply.getMatchIndex(), division.getRaftLog().getFlushIndex());
            Group.replicaOf(division).raiseMark(stored);
        }
        return reply;
    }

    /**
     * A follower may commit only up to the last entry of a request. Beyond that, its own log may still hold entries of a
     * replaced leader. If a request names no previous entry, Ratis 3.3.0 commits one entry too many. So this method
     * limits the commit index of such a request, whose entries start at index 0.
     */
    private CompletableFuture<AppendEntriesReplyProto> passToRatis(AppendEntriesRequestProto request)
            throws IOException {
        if (request.hasPreviousLog()) {
            return server.appendEntriesAsync(request);
        }
        long lastIndexInRequest = request.getEntriesCount() - 1;
        long commitIndex = Math.min(request.getLeaderCommit(), lastIndexInRequest);
        return server.appendEntriesAsync(
                request.toBuilder().setLeaderCommit(commitIndex).build());
    }

    private void stopIf(boolean hasDiverged, RaftServer.Division division) throws FatalException {
        if (hasDiverged) {
            FatalException failure = Group.replicaOf(division).divergence();
            listener.failed(failure);
            throw failure;
        }
    }

    private static boolean addsRecords(RaftServer.Division division, AppendEntriesRequestProto request) {
        return Group.replicaOf(division).holdsRecords()
                && request.getEntriesList().stream()
                        .filter(LogEntryProto::hasStateMachineLogEntry)
                        .map(entry -> entry.getStateMachineLogEntry().getLogData())
                        .anyMatch(data -> !AppendEntry.decode(data.asReadOnlyByteBuffer())
                                .appends()
                                .isEmpty());
    }

    /** Ratis holds this lock while it decides on a vote. */
    private static long termOf(RaftServer.Division division) {
        synchronized (division) {
            return division.getInfo().getCurrentTerm();
        }
    }

    InstallSnapshotReplyProto installSnapshot(InstallSnapshotRequestProto request) throws IOException {
        RaftServer.Division division = addresseeOf(request.getServerRequest());
        return awaitWhileOpen(division, inTurn(division, () -> install(division, request)));
    }

    private InstallSnapshotReplyProto install(RaftServer.Division division, InstallSnapshotRequestProto request)
            throws IOException {
        CheckpointedStateMachine<?> replica = Group.replicaOf(division);
        if (replica.holdsRecords() && !reserve.admitsCopies()) {
            throw new IOException("The disk of " + server.getId() + " is full");
        }
        stopIf(new CommittedLog(division).isContradictedBy(request), division);
        replica.expectTransfer(request.getSnapshotChunk().getRequestId());
        if (request.hasLastRaftConfigurationLogEntryProto()) {
            replica.storeFirstMembers(request.getLastRaftConfigurationLogEntryProto());
        }
        InstallSnapshotReplyProto reply = server.installSnapshot(request);
        if (request.getSnapshotChunk().getDone() && reply.getResult() == InstallSnapshotResult.SUCCESS) {
            replica.forceInstalledSnapshot(
                    request.getSnapshotChunk().getTermIndex().getIndex());
        }
        return reply;
    }

    /** Ratis would also reply in the name of an earlier broker at this address, whose promises are not on this disk. */
    private RaftServer.Division addresseeOf(RaftRpcRequestProto request) throws IOException {
        RaftPeerId addressee = RaftPeerId.valueOf(request.getReplyId());
        if (!addressee.equals(server.getId())) {
            if (Group.nodeIdOf(addressee).equals(Group.nodeIdOf(server.getId()))) {
                listener.calledAsPredecessor(Group.nodeIdOf(RaftPeerId.valueOf(request.getRequestorId())));
            }
            throw new IOException("This is " + server.getId() + ", not " + addressee);
        }
        return server.getDivision(ProtoUtils.toRaftGroupId(request.getRaftGroupId()));
    }

    /** Throws if too many writes are waiting. The leader then sends them again later. */
    private <T> CompletableFuture<T> inTurn(RaftServer.Division division, CheckedSupplier<T, IOException> write) {
        Executor writer =
                writers.computeIfAbsent(division, _ -> new SerialExecutor(division.getMemberId() + "-writer"));
        return CompletableFuture.supplyAsync(() -> JavaUtils.callAsUnchecked(write, CompletionException::new), writer);
    }

    /** A group that closes never completes the writes that it has queued. */
    private static <T> T awaitWhileOpen(RaftServer.Division division, CompletableFuture<T> reply) throws IOException {
        while (true) {
            try {
                return Deadline.after(CLOSED_CHECK_INTERVAL).get(reply);
            } catch (ExecutionException e) {
                throw IOUtils.toIOException(e);
            } catch (TimeoutException e) {
                if (!division.getInfo().isAlive() || Thread.currentThread().isInterrupted()) {
                    throw new IOException(division.getMemberId() + " has closed", e);
                }
            }
        }
    }
}
