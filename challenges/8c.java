///usr/bin/env true; exec "$(dirname "$0")/../jbang" run "$0" "$@"
//JAVA 25+
//DEPS tools.jackson.core:jackson-databind:3.3.1
//SOURCES ../shared/node/package-info.java
//SOURCES 8b.java
//SOURCES raft/WriteAheadLog.java
//MAIN DurableNode

import java.time.*;
import java.util.*;
import node.*;

/**
 * Stage 8c: Raft that survives crashes and power loss (the "persistent state" in figure 2 of the Raft paper).
 *
 * <p>A vote and an acknowledgement are promises, and other nodes act on them. A node that forgot its vote could elect a
 * second leader in the same term, and one that forgot an entry could undo a commit. So each change to the term, the
 * vote and the log goes into a {@link WriteAheadLog}, and the node awaits the disk before it makes a promise.
 *
 * <p>Nothing else needs the disk. A restarted node is a follower with an empty store. It learns the commit index from
 * the leader, and applies its log again from the start.
 *
 * <p>The file only grows, so in the end it fills the disk.
 */
class DurableNode extends ReplicationNode {
    // tag::records[]
    /** One record for both, so that a crash cannot leave a new term with the vote of the old one. */
    record TermAndVote(long term, Optional<String> votedFor) {}

    /** An entry replaces any from its index on, so cutting the log short needs no record of its own. */
    record LogEntry(long index, RaftLog.Entry entry) {}

    final WriteAheadLog wal = new WriteAheadLog(this, "raft.wal");
    // end::records[]

    DurableNode() {}

    DurableNode(StateMachine stateMachine) {
        super(stateMachine);
    }

    // tag::recover[]
    // An initializer, which runs with either constructor.
    {
        wal.onRecovery(TermAndVote.class, saved -> {
            currentTerm = saved.term();
            votedFor = saved.votedFor().orElse(null);
        });
        wal.onRecovery(LogEntry.class, saved -> log.put(saved.index(), saved.entry()));
        whenInitialised(wal::recover);
    }
    // end::recover[]

    // tag::write[]
    @Override
    void setTermAndVote(long term, String candidate) {
        super.setTermAndVote(term, candidate);
        wal.append(termAndVote());
    }

    TermAndVote termAndVote() {
        return new TermAndVote(currentTerm, Optional.ofNullable(votedFor));
    }

    @Override
    void putEntry(long index, RaftLog.Entry entry) {
        super.putEntry(index, entry);
        wal.append(new LogEntry(index, entry));
    }

    /** Called before a node asks for votes, grants one, acknowledges entries, or counts its own copy of an entry. */
    @Override
    void persist() {
        wal.sync();
    }
    // end::write[]

    @Override
    void main() {
        serve();
    }
}
