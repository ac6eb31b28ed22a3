///usr/bin/env true; exec "$(dirname "$0")/../../jbang" run "$0" "$@"
//JAVA 25+
//SOURCES ../../shared/node/*.java
//SOURCES ../8b.java
//SOURCES ../raft/WriteAheadLog.java
//MAIN Stage8c

import java.time.*;
import java.util.*;
import node.*;

/**
 * Stage 8c: Raft that survives crashes and power loss (the "persistent state" in figure 2 of the Raft paper). The store
 * must stay linearizable when any node, or every node at once, restarts with nothing but its disk.
 *
 * <p>{@link WriteAheadLog} keeps records in a file. It loses those that were appended after its last sync, in whole or
 * in part. The classes that this one extends state the paper's safety properties, which also hold across restarts.
 */
class Stage8c extends ReplicationNode {
    record TermAndVote(long term, Optional<String> votedFor) {}

    record LogEntry(long index, RaftLog.Entry entry) {}

    final WriteAheadLog wal = new WriteAheadLog(this, "raft.wal");

    Stage8c() {}

    Stage8c(StateMachine stateMachine) {
        super(stateMachine);
    }

    // An initializer, which runs with either constructor.
    {
        // TODO: Use wal.onRecovery() to rebuild the state from each type of record.
        whenInitialised(wal::recover);
    }

    @Override
    void setTermAndVote(long term, String candidate) {
        super.setTermAndVote(term, candidate);
        // TODO: A restarted node has forgotten its term and its vote.
    }

    TermAndVote termAndVote() {
        return new TermAndVote(currentTerm, Optional.ofNullable(votedFor));
    }

    @Override
    void putEntry(long index, RaftLog.Entry entry) {
        super.putEntry(index, entry);
        // TODO: A restarted node has forgotten its log.
    }

    @Override
    void persist() {
        // TODO: Await the disk. Then check that the node calls this before each promise that it makes.
    }

    @Override
    void main() {
        serve();
    }
}
