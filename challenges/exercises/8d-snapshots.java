///usr/bin/env true; exec "$(dirname "$0")/../../jbang" run "$0" "$@"
//JAVA 25+
//SOURCES ../../shared/node/*.java
//SOURCES ../8c.java
//SOURCES ../raft/Configuration.java
//MAIN Stage8d

import java.time.*;
import java.util.*;
import node.*;

/**
 * Stage 8d: Raft with snapshots (section 7 of the Raft paper). The task is that of stage 8c, but each node's disk holds
 * only 64 KiB, and a follower may need entries that the leader has discarded.
 *
 * <p>{@code stateMachine} and {@code sessions} can save and restore their state, {@code log.startAfter} discards the start of the
 * log, and {@code wal.replace} rewrites the file atomically.
 */
class Stage8d extends DurableNode {
    /** The number of entries from one snapshot to the next. */
    private static final int SNAPSHOT_INTERVAL = 50;

    private static final int MAX_UNCOMMITTED_ENTRIES = 50;
    private static final int TERMS_PER_REWRITE = 50;

    /** The state after applying all entries up to and including {@code lastIncludedIndex}. */
    record Snapshot(
            long lastIncludedIndex,
            long lastIncludedTerm,
            Configuration members,
            Map<String, SessionTable.Latest> sessions,
            String state) {}

    /** The follower replies as if it had received the entries that the snapshot replaces. */
    record InstallSnapshot(long term, Snapshot snapshot) implements Notice {}

    /** The latest snapshot, or null before the first. */
    private Snapshot snapshot;

    Stage8d() {}

    Stage8d(StateMachine stateMachine) {
        super(stateMachine);
    }

    // An initializer, which runs with either constructor.
    {
        on(InstallSnapshot.class, this::receiveSnapshot);
        wal.onRecovery(Snapshot.class, this::restore);
    }

    /** The members as of {@code lastApplied}. Stage 8e changes them, and overrides these two methods. */
    Configuration saveMembers() {
        return new Configuration(members(), List.of());
    }

    void restoreMembers(Configuration saved) {}

    @Override
    void applyNextEntry() {
        super.applyNextEntry();
        if (lastApplied % hints.vary("snapshot interval", SNAPSHOT_INTERVAL, 5) == 0) {
            takeSnapshot();
        }
    }

    void takeSnapshot() {
        long term = log.termAt(lastApplied);
        snapshot = new Snapshot(lastApplied, term, saveMembers(), sessions.snapshot(), stateMachine.save());
        invariants.agree("snapshot at index " + lastApplied, snapshot);
        // TODO: The log still grows for ever. Discard what the snapshot covers.
        rewriteFile();
    }

    private void rewriteFile() {
        // TODO: Replace the file with the records that a restart needs now. There may be no snapshot yet.
    }

    @Override
    void replicate(String peer) {
        // TODO: Send the snapshot if the log no longer has the follower's next entry.
        super.replicate(peer);
    }

    private void receiveSnapshot(InstallSnapshot request, String sender) {
        observeTerm(request.term());
        // TODO: Check the term, restore() the snapshot if it is of use, save it, and reply.
        hints.mark("received a snapshot");
    }

    private void restore(Snapshot saved) {
        snapshot = saved;
        restoreMembers(saved.members());
        stateMachine.restore(saved.state());
        // TODO: Bring the sessions, the log, lastApplied and commitIndex to where the snapshot ends.
    }

    /** A snapshot frees only committed entries, so a leader that cannot commit must stop appending. */
    @Override
    Result propose(Command command) {
        requireRoomInLog();
        return super.propose(command);
    }

    void requireRoomInLog() {
        if (log.lastIndex() - commitIndex >= MAX_UNCOMMITTED_ENTRIES) {
            throw new RpcError(RpcError.TEMPORARILY_UNAVAILABLE, id() + " has too many uncommitted entries");
        }
    }

    /** A node that is cut off applies nothing, but each of its elections adds a record to the file. */
    @Override
    void setTermAndVote(long term, String candidate) {
        boolean isRewriteDue = term / TERMS_PER_REWRITE > currentTerm / TERMS_PER_REWRITE;
        super.setTermAndVote(term, candidate);
        if (isRewriteDue) {
            rewriteFile();
        }
    }

    @Override
    void main() {
        serve();
    }
}
