package broker.raft;

import broker.api.BrokerConfig;
import broker.api.CoreLimits;
import broker.api.Heap;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.apache.ratis.RaftConfigKeys;
import org.apache.ratis.conf.RaftProperties;
import org.apache.ratis.grpc.GrpcConfigKeys;
import org.apache.ratis.server.RaftServerConfigKeys;
import org.apache.ratis.server.RaftServerConfigKeys.Log;
import org.apache.ratis.server.RaftServerConfigKeys.Rpc;
import org.apache.ratis.server.RaftServerConfigKeys.Snapshot;
import org.apache.ratis.util.SizeInBytes;
import org.apache.ratis.util.TimeDuration;

/** The Ratis settings that differ from its defaults, which assume a few large groups on a large machine. */
final class RatisSettings {
    private static final int MAX_ENTRY_BYTES = CoreLimits.MAX_APPEND_BYTES + (64 << 10);

    private RatisSettings() {}

    static RaftProperties of(BrokerConfig config, Path groupsDirectory, int preallocatedBytes) {
        var properties = new RaftProperties();
        RaftServerConfigKeys.setStorageDir(properties, List.of(groupsDirectory.toFile()));
        RaftConfigKeys.Rpc.setType(properties, new PatchedGrpc());
        GrpcConfigKeys.Server.setHost(properties, config.host());
        GrpcConfigKeys.Server.setPort(properties, config.raftPort());
        GrpcConfigKeys.Server.setHeartbeatChannel(properties, false);

        // Elections. A new group has no leader to disturb, so its first election can start early.
        Duration timeout = config.electionTimeout();
        Rpc.setTimeoutMin(properties, time(timeout));
        Rpc.setTimeoutMax(properties, time(timeout.multipliedBy(2)));
        Rpc.setFirstElectionTimeoutMin(properties, time(timeout.dividedBy(8)));
        Rpc.setFirstElectionTimeoutMax(properties, time(timeout));
        RaftServerConfigKeys.LeaderElection.setLeaderStepDownWaitTime(properties, time(timeout.multipliedBy(2)));
        // Ratis would shut down after a pause of a minute, such as a laptop's sleep.
        RaftServerConfigKeys.setCloseThreshold(properties, time(Duration.ofDays(365)));

        // Membership changes. One broker may grow to two, and copying a partition may take a while.
        RaftServerConfigKeys.LeaderElection.setMemberMajorityAdd(properties, true);
        RaftServerConfigKeys.setStagingTimeout(properties, time(timeout.multipliedBy(10)));

        // Writes. Send entries at once, and do not spend a second fsync on recording each new commit index.
        Log.Appender.setWaitTimeMin(properties, TimeDuration.ZERO);
        Log.setLogMetadataEnabled(properties, false);
        Log.Appender.setRetryPolicy(properties, "10ms,5, 500ms,1000000000");
        // PeerRequests queues a follower's writes. Ratis's own queue can acknowledge entries that it has dropped.
        Log.setAppendEntriesComposeEnabled(properties, false);

        // Only Group.requestCommitIndex reads through Ratis.
        RaftServerConfigKeys.Read.setOption(properties, RaftServerConfigKeys.Read.Option.LINEARIZABLE);

        // Memory. Every group has its own buffers and its own cache of log entries.
        Log.Appender.setBufferByteLimit(properties, SizeInBytes.valueOf(MAX_ENTRY_BYTES));
        Log.setWriteBufferSize(properties, SizeInBytes.valueOf(MAX_ENTRY_BYTES + Long.BYTES));
        Log.setSegmentSizeMax(properties, SizeInBytes.valueOf(Heap.RAFT_FILE_BYTES));
        Log.setPreallocatedSize(properties, SizeInBytes.valueOf(preallocatedBytes));
        Log.setSegmentCacheNumMax(properties, Heap.CACHED_RAFT_FILES);
        Log.Appender.setSnapshotChunkSizeMax(properties, SizeInBytes.valueOf("1MB"));
        RaftServerConfigKeys.RetryCache.setExpiryTime(properties, time(Duration.ofSeconds(5)));

        // Purging. Ask the state machine for a new checkpoint after every entry, and purge up to it.
        Snapshot.setAutoTriggerEnabled(properties, true);
        Snapshot.setAutoTriggerThreshold(properties, 1);
        Log.setPurgeUptoSnapshotIndex(properties, true);
        Log.setPurgeGap(properties, 1);
        return properties;
    }

    private static TimeDuration time(Duration duration) {
        return TimeDuration.valueOf(duration.toMillis(), TimeUnit.MILLISECONDS);
    }
}
