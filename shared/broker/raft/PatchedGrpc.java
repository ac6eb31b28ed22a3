package broker.raft;

import java.io.IOException;
import org.apache.ratis.conf.Parameters;
import org.apache.ratis.grpc.GrpcFactory;
import org.apache.ratis.grpc.server.GrpcLogAppender;
import org.apache.ratis.rpc.RpcFactory;
import org.apache.ratis.rpc.RpcType;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.leader.FollowerInfo;
import org.apache.ratis.server.leader.LeaderState;
import org.apache.ratis.server.leader.LogAppender;
import org.apache.ratis.statemachine.SnapshotInfo;

/**
 * Ratis's gRPC transport, with workarounds for two bugs in 3.2.2 that leave a follower behind for as long as its leader
 * stays. Delete this class with the first release that fixes RATIS-2487 and RATIS-2499.
 */
public final class PatchedGrpc implements RpcType {
    /** Ratis creates the transport from this name, by reflection. */
    @Override
    public String name() {
        return PatchedGrpc.class.getName();
    }

    @Override
    public RpcFactory newFactory(Parameters parameters) {
        return new GrpcFactory(parameters) {
            @Override
            public LogAppender newLogAppender(RaftServer.Division division, LeaderState leader, FollowerInfo follower) {
                return new Sender(division, leader, follower);
            }
        };
    }

    /** The leader's thread that sends the log to one follower. */
    private static final class Sender extends GrpcLogAppender {
        Sender(RaftServer.Division division, LeaderState leader, FollowerInfo follower) {
            super(division, leader, follower);
        }

        /** RATIS-2487: sending an entry needs the term of the entry before it, which may be purged. */
        @Override
        public SnapshotInfo shouldInstallSnapshot() {
            SnapshotInfo snapshot = getServer().getStateMachine().getLatestSnapshot();
            long next = getFollower().getNextIndex();
            boolean isPreviousPurged = next > 0 && next == getRaftLog().getStartIndex();
            if (isPreviousPurged && snapshot != null && next <= snapshot.getIndex()) {
                return snapshot;
            }
            return super.shouldInstallSnapshot();
        }

        /** RATIS-2499: nothing restarts this thread if it fails, as it can when a purge overtakes it. */
        @Override
        public void run() {
            try {
                super.run();
            } catch (IOException | RuntimeException e) {
                if (isRunning()) {
                    LOG.warn("{} failed, and is replaced", this, e);
                    getLeaderState().restart(this);
                }
            }
        }
    }
}
