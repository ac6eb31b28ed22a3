//SOURCES ../8e.java
//SOURCES EstimatedSizes.java
//SOURCES PreVotes.java

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import node.MonotonicClock;

/**
 * The Raft of stage 8e, for a large state and large entries. Its leader sends no more than a follower takes, and a node
 * that has stalled does not depose it.
 */
abstract class LargeStateNode extends MembershipNode {
    /** A message ends with the entry that reaches this size. */
    private static final int MAX_BATCH_BYTES = 256 * 1024;

    private final PreVotes preVotes = new PreVotes(this, super::startElection);

    /** The followers that have not replied since the leader last sent them entries or a snapshot. */
    private final Set<String> silent = new HashSet<>();

    /** The last of the entries that the latest snapshot has replaced, as far as a follower still lacked them. */
    private RaftLog discarded = new RaftLog();

    private final MonotonicClock clock = new MonotonicClock(this);
    private final Timeouts shortestTimeouts;

    /** The estimated sizes of the latest snapshot, and of the entries that were applied after it. */
    private Snapshot measuredSnapshot;

    private long snapshotBytes;
    private long appliedBytes;

    /** No entry after this index is a configuration. */
    private long lastChangeIndex;

    /** @param shortestTimeouts they grow if a snapshot takes about as long as they allow */
    LargeStateNode(StateMachine stateMachine, Timeouts shortestTimeouts) {
        super(stateMachine);
        this.shortestTimeouts = shortestTimeouts;
        timeouts = shortestTimeouts;
        whenInitialised(() -> lastChangeIndex = log.lastIndex());
        on(PreVotes.PreVote.class, preVotes::receiveRequest);
        on(PreVotes.PreVoteReply.class, preVotes::receiveReply);
    }

    @Override
    void putEntry(long index, RaftLog.Entry entry) {
        super.putEntry(index, entry);
        if (entry.command().flatMap(Configuration::in).isPresent()) {
            lastChangeIndex = index;
        }
    }

    /** Stage 8e searches the log each time, which is slow while it has many uncommitted entries. */
    @Override
    List<Configuration> configurations() {
        return lastChangeIndex <= lastApplied ? List.of(committed) : super.configurations();
    }

    @Override
    void startElection() {
        if (mayStand()) {
            preVotes.ask();
        } else {
            leader = null;
        }
    }

    @Override
    void follow(String sender) {
        super.follow(sender);
        preVotes.heardFromLeader();
    }

    @Override
    void startLeading() {
        silent.clear();
        super.startLeading();
    }

    @Override
    void receiveReply(AppendEntriesReply reply, String peer) {
        silent.remove(peer);
        super.receiveReply(reply, peer);
    }

    /** A silent follower gets only empty messages, until it has replied to one. */
    @Override
    void replicate(String peer) {
        long prevLogIndex = followers.get(peer).nextIndex - 1;
        boolean isDiscarded = prevLogIndex + 1 >= discarded.firstIndex() && prevLogIndex < discarded.lastIndex();
        RaftLog source = isDiscarded ? discarded : log;
        if (silent.contains(peer)) {
            sendEntries(peer, source, Math.max(prevLogIndex, source.firstIndex() - 1), List.of());
        } else if (prevLogIndex + 1 < source.firstIndex()) {
            super.replicate(peer); // This sends the snapshot.
            silent.add(peer);
        } else {
            sendEntries(peer, source, prevLogIndex, batchAfter(source, prevLogIndex));
        }
    }

    private void sendEntries(String peer, RaftLog source, long prevLogIndex, List<RaftLog.Entry> entries) {
        send(peer, new AppendEntries(currentTerm, prevLogIndex, source.termAt(prevLogIndex), entries, commitIndex));
        if (!entries.isEmpty()) {
            silent.add(peer);
        }
    }

    private static List<RaftLog.Entry> batchAfter(RaftLog source, long prevLogIndex) {
        var batch = new ArrayList<RaftLog.Entry>();
        long bytes = 0;
        for (long index = prevLogIndex + 1; index <= source.lastIndex() && bytes < MAX_BATCH_BYTES; index++) {
            RaftLog.Entry entry = source.get(index);
            batch.add(entry);
            bytes += EstimatedSizes.of(entry);
        }
        return batch;
    }

    @Override
    void applyNextEntry() {
        appliedBytes += EstimatedSizes.of(log.get(lastApplied + 1));
        super.applyNextEntry();
    }

    @Override
    boolean hasLogOutgrown(Snapshot last) {
        if (last != measuredSnapshot) {
            measuredSnapshot = last;
            snapshotBytes = EstimatedSizes.of(last);
        }
        return appliedBytes >= snapshotBytes;
    }

    /** The order of a set in the state may differ among replicas, so this does not compare their snapshots. */
    @Override
    void takeSnapshot() {
        Duration start = clock.now();
        discarded = entriesThatFollowersLack();
        compactLog(currentSnapshot());
        appliedBytes = 0;

        // A leader sends no heartbeats while it takes a snapshot, and its next one may be twice as large.
        Duration pause = clock.since(start).multipliedBy(2);
        timeouts = pause.compareTo(shortestTimeouts.election()) > 0 ? new Timeouts(pause) : shortestTimeouts;
        if (role == Role.FOLLOWER && leader != null) {
            follow(leader); // This node has handled no heartbeats meanwhile, which is not its leader's fault.
        }
    }

    /** The slower followers are always a few entries behind, which is no reason to send them the whole state. */
    private RaftLog entriesThatFollowersLack() {
        long prevLogIndex = lastApplied;
        for (Progress follower : followers.values()) {
            if (role == Role.LEADER && follower.nextIndex >= log.firstIndex()) {
                prevLogIndex = Math.min(prevLogIndex, follower.nextIndex - 1);
            }
        }
        var entries = new RaftLog();
        entries.startAfter(prevLogIndex, log.termAt(prevLogIndex));
        for (long index = prevLogIndex + 1; index <= lastApplied; index++) {
            entries.put(index, log.get(index));
        }
        return entries;
    }

    /** Lets the requests of a burst queue for room, where stage 8d would refuse them. */
    @Override
    void requireRoomInLog() {
        applied.await(() -> log.lastIndex() - commitIndex < MAX_UNCOMMITTED_ENTRIES, timeouts.attempt());
        super.requireRoomInLog();
    }
}
