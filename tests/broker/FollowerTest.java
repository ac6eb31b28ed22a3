package broker;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static testing.Texts.assertContains;

import broker.api.BrokerConfig;
import broker.api.FatalException;
import broker.metadata.Peer;
import broker.raft.CheckpointedStateMachine;
import broker.raft.Deadline;
import broker.raft.Group;
import broker.raft.RaftNode;
import broker.storage.Checkpoint;
import broker.storage.DataDirectory;
import broker.storage.Disk;
import broker.storage.EpochHistory;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Semaphore;
import jdk.jfr.Recording;
import jdk.jfr.consumer.RecordingFile;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto.AppendResult;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotResult;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.thirdparty.io.grpc.StatusRuntimeException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;
import testing.FullRun;
import testing.RealTime;

/** A follower's reply promises only what is on its disk, and a follower that has broken a promise does not start. */
@RealTime
class FollowerTest {
    private static final UUID GROUP = new UUID(1, 2);
    private static final Duration NEVER = Duration.ofDays(1);

    private final Semaphore disk = new Semaphore(1);
    private final List<Throwable> failures = new CopyOnWriteArrayList<>();
    private final Peer leaderPeer = new Peer("n0", "d", "127.0.0.1:" + CoreCluster.freePort());
    private final int port = CoreCluster.freePort();
    private final String address = "127.0.0.1:" + port;
    private List<Peer> members;
    private Path root;
    private Path group;
    private DataDirectory directory;
    private RaftNode follower;
    private ScriptedLeader leader;

    /** Has no state. Its log cannot be flushed while the test holds {@link #disk}. */
    private final class Replica extends CheckpointedStateMachine<String> {
        Replica() {
            super(String.class, new Listener() {
                @Override
                public void changed() {}

                @Override
                public void failed(Throwable cause) {
                    failures.add(cause);
                }
            });
        }

        @Override
        public CompletableFuture<Void> flush(long index) {
            disk.acquireUninterruptibly();
            disk.release();
            return super.flush(index);
        }

        @Override
        protected void restore(Path files, Optional<String> state) {}

        @Override
        protected byte[] apply(ByteBuffer entry) {
            return new byte[0];
        }

        @Override
        protected List<Path> filesOf(String state) {
            return List.of();
        }
    }

    @BeforeEach
    void start(@TempDir Path temporary) throws IOException {
        root = temporary.toRealPath();
        launch();
        follower.open(GROUP, members);
        UUID metadataGroup = UUID.randomUUID();
        Files.createDirectories(directory.group(metadataGroup).resolve("current"));
        directory.bindTo(metadataGroup);
    }

    private void launch() throws IOException {
        directory = openDirectory();
        group = directory.group(GROUP);
        var self = new Peer("n1", directory.directoryId(), address);
        members = List.of(leaderPeer, self);
        var config =
                new BrokerConfig("n1", "127.0.0.1", port, directory.root(), false, NEVER, NEVER, () -> Long.MAX_VALUE);
        follower = new RaftNode(config, self, directory, _ -> new Replica(), new RaftNode.Listener() {
            @Override
            public void failed(Throwable cause) {
                failures.add(cause);
            }

            @Override
            public void calledAsPredecessor(String caller) {}
        });
        follower.start();
        leader = new ScriptedLeader(leaderPeer, self, GROUP);
    }

    /** Returns the entries, once the follower has applied them. */
    private List<LogEntryProto> commit(long term, String... values) throws Exception {
        List<LogEntryProto> entries = leader.commit(members, term, values).getEntriesList();
        var replica = follower.group(GROUP).orElseThrow().stateMachine();
        Deadline.after(CoreCluster.PATIENCE)
                .poll(() -> replica.getLastAppliedTermIndex().getIndex() == values.length);
        return entries;
    }

    @AfterEach
    void stop() throws IOException {
        disk.release();
        leader.close();
        follower.close();
        directory.close();
    }

    @ParameterizedTest
    @ValueSource(strings = {"first", "first second"})
    void entriesThatAreResentDuringASlowFlushAreAcknowledgedOnlyFromDisk(String resent) throws Exception {
        String[] values = resent.split(" ");
        disk.acquire();
        leader.connect().send(leader.log(1, "first"));
        Deadline.after(Duration.ofMinutes(1)).poll(disk::hasQueuedThreads);

        // The reply to a heartbeat shows that the request before it has arrived.
        var afterReset = leader.connect().send(leader.log(1, values));
        for (int i = 0; i < 10; i++) {
            assertTrue(afterReset.send(leader.log(1)).reply().getIsHearbeat(), "acknowledged before the flush");
        }
        disk.release();
        assertEquals(values.length - 1, afterReset.reply().getMatchIndex());
        assertTrue(logText().contains(values[values.length - 1]), "acknowledged, but not in the log");
    }

    @Test
    void aNewMemberHasJoinedOnlyAfterJointConsensusAndStaysJoinedWhileAnotherIsAdded() throws Exception {
        Group member = follower.group(GROUP).orElseThrow();
        var self = new Peer("n1", directory.directoryId(), address);
        List<Peer> both = List.of(leaderPeer, self);

        leader.replicateMembers(0, List.of(leaderPeer), both);
        assertTrue(member.members().contains(self));
        assertFalse(member.hasJoined());

        leader.replicateMembers(1, List.of(), both);
        assertTrue(member.hasJoined());

        var third = new Peer("n2", "d", "127.0.0.1:" + CoreCluster.freePort());
        leader.replicateMembers(2, both, List.of(leaderPeer, self, third));
        assertTrue(member.hasJoined());
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aMemberThatRestartsWhileItIsAddedOrRemovedRepliesToACandidate(boolean isAdded) throws Exception {
        List<Peer> alone = List.of(leaderPeer);
        leader.replicateMembers(0, isAdded ? alone : members, isAdded ? members : alone);
        stop();
        launch();

        Deadline.after(CoreCluster.PATIENCE).poll(this::repliesToCandidate);
        assertEquals(3, leader.requestVote(3).getTerm());
    }

    private boolean repliesToCandidate() {
        try {
            leader.requestVote(2);
            return true;
        } catch (StatusRuntimeException notRunning) {
            return false;
        }
    }

    @Test
    void aVoteAndANewLogFileAreInAForcedDirectoryBeforeTheReply() throws Throwable {
        Path current = group.resolve("current");
        assertTrue(forcedDuring(() -> leader.requestVote(1)).contains(current), "the vote");
        assertTrue(forcedDuring(() -> leader.replicate(1, "a")).contains(current), "the new file");
        assertFalse(forcedDuring(() -> leader.replicate(1, "a", "b")).contains(current), "an ordinary entry");
    }

    @Test
    void aSnapshotIsForcedBeforeItReplacesAnything() throws Throwable {
        leader.replicate(1, "a");
        var checkpoint = new Checkpoint<>(1, 9, EpochHistory.EMPTY, "state");
        checkpoint.write(root);
        Path file = checkpoint.pathIn(root);
        List<Path> forced = forcedDuring(
                () -> assertEquals(InstallSnapshotResult.SUCCESS, leader.installSnapshot(checkpoint, file)));
        Path received = group.resolve("tmp", "snapshot-1");
        assertTrue(
                forced.containsAll(List.of(received.resolve(file.getFileName()), received, group)), forced::toString);
    }

    @Test
    void itDoesNotReplyForAnEarlierDataDirectory() {
        try (var stale = new ScriptedLeader(leaderPeer, new Peer("n1", "earlier", address), GROUP)) {
            assertThrows(ExecutionException.class, () -> stale.replicate(1, "a"));
        }
    }

    @Test
    void aLogFileThatIsDeletedWhileOpenStopsTheBroker() throws Exception {
        leader.replicate(1, "a");
        Files.delete(logFile());
        assertThrows(ExecutionException.class, () -> leader.replicate(1, "a", "b"));
        assertTrue(failures.getFirst().getMessage().contains("has lost the log file"), failures::toString);
    }

    enum Damage {
        TRUNCATE_LOG,
        ZERO_LOG,
        CHANGE_LAST_ENTRY,
        DELETE_LOG,
        DELETE_VOTE,
        CHANGE_TERM,
        EMPTY_VOTE,
        CHANGE_MEMBERS,
        DELETE_MEMBERS,
        DELETE_GROUP
    }

    @ParameterizedTest
    @EnumSource
    void itRefusesToStartWithLessThanItAcknowledged(Damage damage) throws Exception {
        commit(1, "first", "second", "third");
        stop();
        Path vote = group.resolve("current", "raft-meta");
        Path membersFile = group.resolve("current", "raft-meta.conf");
        String intact = logText();
        String start = intact.substring(0, intact.indexOf("second"));
        switch (damage) {
            case TRUNCATE_LOG -> Files.writeString(logFile(), start, ISO_8859_1);
            case ZERO_LOG -> Files.writeString(logFile(), start + "\0".repeat(1000), ISO_8859_1);
            case CHANGE_LAST_ENTRY -> Files.writeString(logFile(), intact.replace("third", "thirt"), ISO_8859_1);
            case DELETE_LOG -> Files.delete(logFile());
            case DELETE_VOTE -> Files.delete(vote);
            case CHANGE_TERM -> replaceIn(vote, "term=1", "term=0");
            case EMPTY_VOTE -> Files.writeString(vote, "");
            case CHANGE_MEMBERS -> replaceIn(membersFile, "127.0.0.1", "127.0.0.2");
            case DELETE_MEMBERS -> Files.delete(membersFile);
            case DELETE_GROUP -> Disk.deleteRecursively(group);
        }
        String message = assertThrows(FatalException.class, this::openDirectory).getMessage();
        assertTrue(message.startsWith("The data directory is damaged: " + group), message);
    }

    private static void replaceIn(Path file, String text, String replacement) throws IOException {
        Files.writeString(file, Files.readString(file, ISO_8859_1).replace(text, replacement), ISO_8859_1);
    }

    /** What a leader sends that a restored and a lagging broker have elected. */
    enum OtherHistory {
        ENTRIES_OF_A_LATER_TERM,
        ENTRIES_OF_THE_SAME_TERM,
        HEARTBEAT_OF_AN_EARLIER_TERM,
        SNAPSHOT_OF_A_LATER_TERM,
        SNAPSHOT_OF_THE_SAME_TERM
    }

    @ParameterizedTest
    @FullRun
    @EnumSource
    void evenAfterARestartItStopsInsteadOfDroppingCommittedEntries(OtherHistory history) throws Exception {
        List<LogEntryProto> entries = commit(2, "first", "second");
        stop();
        launch();
        EpochHistory withoutSecond = EpochHistory.EMPTY.with(entries.get(1));
        LogEntryProto other = leader.log(2, "", "other").getEntries(1);

        assertThrows(ExecutionException.class, () -> {
            switch (history) {
                case ENTRIES_OF_A_LATER_TERM -> leader.replicate(3, "other");
                case ENTRIES_OF_THE_SAME_TERM -> leader.commit(members, 2, "other");
                case HEARTBEAT_OF_AN_EARLIER_TERM ->
                    leader.connect()
                            .send(leader.log(1).toBuilder().setLeaderCommit(5).build())
                            .reply();
                case SNAPSHOT_OF_A_LATER_TERM -> install(withoutSecond.with(at(3, 9, other)));
                case SNAPSHOT_OF_THE_SAME_TERM ->
                    install(EpochHistory.EMPTY.with(other).with(at(2, 9, other)));
            }
        });

        assertContains(failures.getFirst().getMessage(), "knows to be committed", "--export");
        assertContains(logText(), "first", "second");
        assertEquals(List.of(), Disk.list(group.resolve("sm")));
    }

    @Test
    void itFollowsALeaderThatHasTheCommittedEntriesAndIgnoresAReplacedOne() throws Exception {
        List<LogEntryProto> entries = commit(2, "first", "second");
        stop();
        launch();

        assertEquals(
                AppendResult.NOT_LEADER,
                leader.connect().send(leader.log(1, "stale")).reply().getResult());
        assertEquals(
                2,
                leader.connect()
                        .send(leader.log(3).toBuilder().addAllEntries(entries).build())
                        .reply()
                        .getMatchIndex());
        EpochHistory complete = EpochHistory.EMPTY.with(entries.get(1)).with(entries.get(2));
        assertEquals(InstallSnapshotResult.SUCCESS, install(complete.with(at(3, 9, entries.get(1)))));
        assertEquals(List.of(), failures);
    }

    private static LogEntryProto at(long term, long index, LogEntryProto entry) {
        return entry.toBuilder().setTerm(term).setIndex(index).build();
    }

    private InstallSnapshotResult install(EpochHistory epochs) throws Exception {
        var checkpoint =
                new Checkpoint<>(epochs.latest().term(), epochs.latest().lastIndex(), epochs, "state");
        checkpoint.write(root);
        return leader.installSnapshot(checkpoint, checkpoint.pathIn(root));
    }

    @Test
    void aLogThatANewLeaderHasShortenedIsNotDamaged() throws Exception {
        leader.replicate(1, "first", "second", "third");
        leader.replicate(2, "replacement");
        stop();
        openDirectory().close();
        assertTrue(logText().contains("replacement"));
    }

    @ParameterizedTest
    @ValueSource(ints = {-1, 0}) // With -1, the request is a heartbeat.
    void aRequestFromTheStartOfTheLogCommitsOnlyItsOwnEntries(int lastIndexInRequest) throws Exception {
        leader.replicate(1, "first", "second");
        List<LogEntryProto> stored = leader.log(1, "first", "second").getEntriesList();
        var fromNextLeader = leader.log(2).toBuilder()
                .addAllEntries(stored.subList(0, lastIndexInRequest + 1))
                .setLeaderCommit(5)
                .build();
        var call = leader.connect();

        call.send(fromNextLeader).reply();

        var replyToHeartbeat = call.send(leader.log(2)).reply();
        assertEquals(lastIndexInRequest, replyToHeartbeat.getFollowerCommit());
    }

    @Test
    void aReplicaThatHasMovedAwayIsNotMissed() throws Exception {
        leader.replicate(1, "first");
        follower.delete(Set.of(GROUP));
        stop();
        openDirectory().close();
        assertFalse(Files.exists(group));
    }

    private DataDirectory openDirectory() throws IOException {
        return DataDirectory.open(root.resolve("n1"), "n1", address);
    }

    private Path logFile() {
        return group.resolve("current", "log_inprogress_0");
    }

    private String logText() throws IOException {
        return Files.readString(logFile(), ISO_8859_1);
    }

    /** Returns the files and directories that got an fsync, according to the JVM's flight recorder. */
    private List<Path> forcedDuring(Executable action) throws Throwable {
        Path events = root.resolve("events.jfr");
        try (var recording = new Recording()) {
            recording.enable("jdk.FileForce").withoutThreshold();
            recording.start();
            action.execute();
            recording.stop();
            recording.dump(events);
        }
        return RecordingFile.readAllEvents(events).stream()
                .map(event -> event.getString("path"))
                .filter(Objects::nonNull)
                .map(Path::of)
                .toList();
    }
}
