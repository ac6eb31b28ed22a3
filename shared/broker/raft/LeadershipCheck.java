package broker.raft;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeoutException;
import org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteRequestProto;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.RaftConfiguration;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.util.JavaUtils;
import org.apache.ratis.util.ProtoUtils;

/**
 * Proves to a leader that it has not been replaced, which it cannot otherwise know after a pause or a partition. It
 * asks the other members for their terms: a newer leader would have moved a majority of them to a higher one.
 *
 * <p>Ratis 3.3.0's linearizable reads will not do, because they skip this proof while the commit index stays the same.
 */
final class LeadershipCheck {
    private final RaftServer.Division division;
    private final Map<RaftPeerId, TermQuery> queries = new ConcurrentHashMap<>();

    LeadershipCheck(RaftServer.Division division) {
        this.division = division;
    }

    /** Returns true if no term after {@code term} had a leader when this call began. */
    boolean confirm(long term, Deadline deadline) {
        RaftConfiguration members = division.getRaftConf();
        Set<RaftPeerId> confirmed = ConcurrentHashMap.newKeySet();
        var result = new CompletableFuture<Boolean>();
        var replies = new ArrayList<CompletableFuture<Void>>();
        for (RaftPeer peer : members.getAllPeers()) {
            replies.add(termOf(peer.getId()).thenAccept(peersTerm -> {
                if (peersTerm <= term) {
                    confirmed.add(peer.getId());
                }
                if (isQuorum(confirmed, members)) {
                    result.complete(true);
                }
            }));
        }
        JavaUtils.allOf(replies).whenComplete((_, _) -> result.complete(false));
        try {
            return deadline.get(result);
        } catch (ExecutionException | TimeoutException e) {
            return false;
        }
    }

    private CompletableFuture<Long> termOf(RaftPeerId peer) {
        if (peer.equals(division.getId())) {
            return CompletableFuture.completedFuture(division.getInfo().getCurrentTerm());
        }
        return queries.computeIfAbsent(peer, TermQuery::new).ask();
    }

    /** While the members change, a quorum is a majority of the old ones and a majority of the new ones. */
    private static boolean isQuorum(Set<RaftPeerId> peers, RaftConfiguration members) {
        Collection<RaftPeer> previous = members.getPreviousPeers();
        return isMajority(peers, members.getCurrentPeers()) && (previous.isEmpty() || isMajority(peers, previous));
    }

    private static boolean isMajority(Set<RaftPeerId> peers, Collection<RaftPeer> members) {
        return members.stream().map(RaftPeer::getId).filter(peers::contains).count() > members.size() / 2;
    }

    /** Asks one member for its term. One request is in flight at a time, and later callers share the next one. */
    private final class TermQuery {
        private final RaftPeerId peer;
        private final Executor sender = new SerialExecutor(division.getMemberId() + "-term");
        private CompletableFuture<Long> unsent;

        TermQuery(RaftPeerId peer) {
            this.peer = peer;
        }

        synchronized CompletableFuture<Long> ask() {
            if (unsent == null) {
                unsent = CompletableFuture.supplyAsync(this::send, sender);
            }
            return unsent;
        }

        /** A pre-vote changes neither the term nor the vote of its receiver, and the reply carries the term. */
        private long send() {
            synchronized (this) {
                unsent = null;
            }
            var request = RequestVoteRequestProto.newBuilder()
                    .setServerRequest(RaftRpcRequestProto.newBuilder()
                            .setRequestorId(division.getId().toByteString())
                            .setReplyId(peer.toByteString())
                            .setRaftGroupId(ProtoUtils.toRaftGroupIdProtoBuilder(
                                    division.getMemberId().getGroupId())))
                    .setPreVote(true)
                    .build();
            try {
                return division.getRaftServer()
                        .getServerRpc()
                        .requestVote(request)
                        .getTerm();
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    }
}
