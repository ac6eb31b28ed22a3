///usr/bin/env true; exec "$(dirname "$0")/../../jbang" run "$0" "$@"
//JAVA 25+
//SOURCES ../../shared/node/*.java
//SOURCES ../8d.java
//SOURCES ../raft/Configuration.java
//MAIN Stage8e

import java.time.*;
import java.util.*;
import node.*;

/**
 * Stage 8e: Raft whose members change (chapter 4 of Ongaro's dissertation). The task is that of stage 8d, while an
 * administrator adds and removes nodes.
 *
 * <p>The Raft that this class extends takes its majorities and its heartbeats from {@code members()}. A leader needs an
 * entry in {@code followers} for each node that it replicates to. {@link Configuration} is a list of members that can
 * be a log entry. Forwarding to the leader, and keeping {@code committed} in snapshots, are done for you.
 */
class Stage8e extends SnapshotNode {
    private static final int CATCH_UP_ROUNDS = 5;

    /** Long enough for the leader to bring a learner up to date, and to commit the change. */
    private static final Duration CHANGE_TIMEOUT = ATTEMPT_TIMEOUT.multipliedBy(CATCH_UP_ROUNDS + 1);

    record AddMember(String node) implements Request<AddMemberOk> {}

    record AddMemberOk() {}

    record RemoveMember(String node) implements Request<RemoveMemberOk> {}

    record RemoveMemberOk() {}

    /** The configuration as of {@code lastApplied}. */
    Configuration committed;

    private final Condition replied = new Condition(this);

    Stage8e() {
        on(AddMember.class, this::addMember);
        on(RemoveMember.class, this::removeMember);
        whenInitialised(() -> {
            if (committed == null) { // Otherwise it has been recovered from a snapshot.
                committed = Configuration.initial(nodes());
            }
        });
    }

    /** Returns the configuration that this node acts on. */
    Configuration latest() {
        // TODO: The log may have a newer one after lastApplied. See how applyCommand() recognises one.
        return committed;
    }

    @Override
    List<String> members() {
        return latest().members();
    }

    AddMemberOk addMember(AddMember request) {
        if (role != Role.LEADER) {
            return rpc(knownLeader(), request, CHANGE_TIMEOUT);
        }
        if (latest().isNew(request.node())) {
            catchUp(request.node());
        }
        changeTo(latest().with(request.node()));
        return new AddMemberOk();
    }

    RemoveMemberOk removeMember(RemoveMember request) {
        if (role != Role.LEADER) {
            return rpc(knownLeader(), request, CHANGE_TIMEOUT);
        }
        changeTo(latest().without(request.node()));
        return new RemoveMemberOk();
    }

    private void changeTo(Configuration next) {
        // TODO: Throw an RpcError unless a change is safe now. Call appendConfiguration(), and await `applied` until
        // the change is committed.
    }

    void appendConfiguration(Configuration next) {
        hints.mark("began a change");
        append(next.toEntry(currentTerm));
    }

    private void catchUp(String node) {
        // TODO: replicate() to the node, and await `replied` until it has the log. Throw an RpcError if it does not.
    }

    @Override
    void startLeading() {
        followers.clear(); // What a learner confirmed in an earlier term may have been overwritten.
        super.startLeading();
    }

    @Override
    void receiveReply(AppendEntriesReply reply, String peer) {
        if (followers.containsKey(peer)) {
            super.receiveReply(reply, peer);
            replied.signalAll();
        }
    }

    @Override
    void applyCommand(Command command) {
        Configuration.in(command).ifPresentOrElse(this::applyConfiguration, () -> super.applyCommand(command));
    }

    private void applyConfiguration(Configuration configuration) {
        committed = configuration;
        // TODO: This node may be a leader that has removed itself.
        // The task's administrator stops a removed node within a second, so this and receiveVoteRequest() are optional.
        // In a real cluster, a removed node can keep running for hours.
    }

    private boolean isRemoved(String node) {
        return committed.removed().contains(node);
    }

    @Override
    void startElection() {
        // TODO: Not every node should stand.
        super.startElection();
    }

    /** A candidate's own vote comes through here too. */
    @Override
    void receiveVote(RequestVoteReply reply, String voter) {
        // TODO: Not every vote counts.
        super.receiveVote(reply, voter);
    }

    @Override
    void receiveVoteRequest(RequestVote request, String candidate) {
        // TODO: A removed follower gets no more heartbeats. Keep its elections from deposing the leader.
        super.receiveVoteRequest(request, candidate);
    }

    @Override
    Configuration saveMembers() {
        return committed;
    }

    @Override
    void restoreMembers(Configuration saved) {
        committed = saved;
    }

    @Override
    void main() {
        serve();
    }
}
