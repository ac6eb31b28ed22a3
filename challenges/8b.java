///usr/bin/env true; exec "$(dirname "$0")/../jbang" run "$0" "$@"
//JAVA 25+
//DEPS tools.jackson.core:jackson-databind:3.3.1
//SOURCES ../shared/node/package-info.java
//SOURCES 8a.java
//SOURCES raft/Command.java
//SOURCES raft/KeyValueStore.java
//SOURCES raft/Operation.java
//SOURCES raft/QuorumCheck.java
//SOURCES raft/RaftLog.java
//SOURCES raft/Result.java
//SOURCES raft/SessionPool.java
//SOURCES raft/SessionTable.java
//MAIN ReplicationNode

import java.time.*;
import java.util.*;
import node.*;
import tools.jackson.databind.JsonNode;

/**
 * Stage 8b: a linearizable key-value store on Raft's replicated log (sections 5.3, 5.4 and 8 of the Raft paper).
 *
 * <p>The leader of stage 8a appends each request to its log, and copies the log to its followers. An entry of the
 * leader's term is <i>committed</i> once a majority has it, and so are all entries before it. Every node applies the
 * committed entries to its own {@link StateMachine}, in order, so all copies go through the same states. A node votes
 * only for a candidate whose log is at least as up to date as its own, so every later leader has every committed entry.
 *
 * <p>Reads go through the log too, because a leader may have been replaced without knowing it. A follower forwards
 * requests to the leader, and tries again if it gets no reply. So a request can be in the log twice, and the
 * {@link SessionTable} applies only the first copy.
 *
 * <p>A leader steps down if no majority replies to it, which a {@link QuorumCheck} finds out.
 *
 * <p>Everything is still in memory: this solution does not survive a crash.
 */
class ReplicationNode extends ElectionNode {
    /** How long one attempt to commit a command may take, with the usual timeouts. */
    static final Duration ATTEMPT_TIMEOUT = new Timeouts(ELECTION_TIMEOUT).attempt();

    private static final int MAX_ATTEMPTS = 3;

    /** The maximum number of entries in one message. */
    private static final int BATCH_SIZE = 64;

    record Read(JsonNode key) implements Request<ReadOk> {}

    record ReadOk(JsonNode value) {}

    record Write(JsonNode key, JsonNode value) implements Request<WriteOk> {}

    record WriteOk() {}

    record Cas(JsonNode key, JsonNode from, JsonNode to) implements Request<CasOk> {}

    record CasOk() {}

    record Forward(Command command) implements Request<ForwardOk> {}

    record ForwardOk(Result result) {}

    /** The entries that come after {@code prevLogIndex} in the leader's log. Without entries, it is a heartbeat. */
    record AppendEntries(long term, long prevLogIndex, long prevLogTerm, List<RaftLog.Entry> entries, long leaderCommit)
            implements Notice {}

    /**
     * @param matchIndex after a success: the follower's log equals the leader's up to here
     * @param conflictIndex after a failure: the leader should try again from here
     */
    record AppendEntriesReply(long term, boolean success, long matchIndex, long conflictIndex) implements Notice {}

    /** What the leader knows about one follower's log. */
    static final class Progress {
        /** The next entry to send. It begins as a guess, and moves back until the logs match. */
        long nextIndex;

        /** The follower has confirmed all entries up to here. */
        long matchIndex;

        Progress(long nextIndex) {
            this.nextIndex = nextIndex;
        }
    }

    final RaftLog log = new RaftLog();
    long commitIndex;
    long lastApplied;

    /** The state machine if it is the key-value store, for designs that read it without the log. Otherwise null. */
    KeyValueStore store;

    final StateMachine stateMachine;
    final SessionTable sessions = new SessionTable();

    final Map<String, Progress> followers = new HashMap<>();

    /** The leader's own {@code matchIndex}. It has persisted its log up to here. */
    private long persistedIndex;

    final Condition applied = new Condition(this);
    private final SessionPool sessionPool = new SessionPool(this);
    private final QuorumCheck quorumCheck = new QuorumCheck(this, () -> timeouts.quorum(), this::resign);

    /** Replicates a key-value store. Each request of a client becomes an operation in the log. */
    ReplicationNode() {
        var values = new KeyValueStore();
        this(values);
        store = values;
        on(Read.class, request -> new ReadOk(read(request.key())));
        on(Write.class, request -> {
            execute(Operation.of("write", request.key(), request.value()));
            return new WriteOk();
        });
        on(Cas.class, request -> {
            execute(Operation.of("cas", request.key(), request.from(), request.to()));
            return new CasOk();
        });
    }

    /** Replicates any state machine. A subclass passes its clients' requests to {@link #execute}. */
    ReplicationNode(StateMachine stateMachine) {
        this.stateMachine = stateMachine;
        on(Forward.class, request -> new ForwardOk(propose(request.command())));
        on(AppendEntries.class, this::receiveEntries);
        on(AppendEntriesReply.class, (reply, peer) -> {
            quorumCheck.heardFrom(peer);
            receiveReply(reply, peer);
        });
    }

    JsonNode read(JsonNode key) {
        return execute(Operation.of("read", key));
    }

    /** Runs an operation through the log, and returns its value. */
    JsonNode execute(Operation operation) {
        if (leader == null) {
            throw new RpcError(RpcError.TEMPORARILY_UNAVAILABLE, id() + " knows of no leader");
        }
        return sessionPool.run(operation, this::submit).valueOrThrow();
    }

    /** Once a command has been sent, it may still be committed, so giving up is an indefinite error. */
    Result submit(Command command) {
        for (int attempt = 1; attempt <= MAX_ATTEMPTS; attempt++) {
            try {
                return role == Role.LEADER ? propose(command) : forward(command);
            } catch (RpcError _) {
                sleep(Duration.ofMillis(150)); // Another leader may be known by then, and the client is waiting.
            }
        }
        throw new RpcError(RpcError.TIMEOUT, "no leader has confirmed the request");
    }

    private Result forward(Command command) {
        return rpc(knownLeader(), new Forward(command), timeouts.attempt()).result();
    }

    String knownLeader() {
        if (leader == null) {
            throw new RpcError(RpcError.TEMPORARILY_UNAVAILABLE, id() + " knows of no leader");
        }
        return leader;
    }

    // tag::propose[]
    /** Awaits the command itself and not its index, because the next leader may put another entry there. */
    Result propose(Command command) {
        if (role != Role.LEADER) {
            throw new RpcError(RpcError.TEMPORARILY_UNAVAILABLE, id() + " is not the leader");
        }
        if (!log.containsAfter(commitIndex, command)) { // Retries must not add to the work of a busy leader.
            append(new RaftLog.Entry(currentTerm, Optional.of(command)));
        }
        applied.await(() -> sessions.resultOf(command).isPresent(), timeouts.attempt());
        return sessions.resultOf(command).orElseThrow(() -> new RpcError(RpcError.TIMEOUT, "not committed yet"));
    }
    // end::propose[]

    /** The followers store the entry while the leader does. One that is behind gets it after its next reply. */
    void append(RaftLog.Entry entry) {
        long index = log.lastIndex() + 1;
        putEntry(index, entry);
        for (var peer : otherMembers()) {
            if (followers.get(peer).nextIndex == index) {
                replicate(peer);
            }
        }
        persist();
        if (role == Role.LEADER && currentTerm == entry.term()) {
            persistedIndex = Math.max(persistedIndex, index);
            advanceCommitIndex();
        }
    }

    @Override
    RequestVote voteRequest() {
        return new RequestVote(currentTerm, log.lastIndex(), log.lastTerm());
    }

    // tag::restriction[]
    /** The <i>election restriction</i>: the later last term wins, and with equal terms the longer log. */
    @Override
    boolean isUpToDate(RequestVote request) {
        if (request.lastLogTerm() != log.lastTerm()) {
            return request.lastLogTerm() > log.lastTerm();
        }
        return request.lastLogIndex() >= log.lastIndex();
    }
    // end::restriction[]

    // tag::lead[]
    /** A new leader appends a <i>no-op</i>. Committing it commits the entries that earlier leaders left behind. */
    @Override
    void startLeading() {
        for (var peer : otherMembers()) {
            followers.put(peer, new Progress(log.lastIndex() + 1));
        }
        quorumCheck.beginInterval();
        persistedIndex = 0;
        append(new RaftLog.Entry(currentTerm, Optional.empty()));
    }
    // end::lead[]

    /** A heartbeat repeats what the follower has not confirmed, which repairs any lost message. */
    @Override
    void sendHeartbeat(String peer) {
        quorumCheck.checkIfDue();
        if (role == Role.LEADER) {
            replicate(peer);
        }
    }

    // tag::replicate[]
    void replicate(String peer) {
        long prevLogIndex = followers.get(peer).nextIndex - 1;
        var entries = log.entriesAfter(prevLogIndex, hints.vary("batch size", BATCH_SIZE, 2));
        send(peer, new AppendEntries(currentTerm, prevLogIndex, log.termAt(prevLogIndex), entries, commitIndex));
    }
    // end::replicate[]

    // tag::follow[]
    private void receiveEntries(AppendEntries request, String sender) {
        observeTerm(request.term());
        if (request.term() < currentTerm) {
            send(sender, failure(log.lastIndex() + 1));
            return;
        }
        follow(sender);
        if (!log.matches(request.prevLogIndex(), request.prevLogTerm())) {
            send(sender, failure(log.conflictIndex(request.prevLogIndex())));
            return;
        }

        long index = request.prevLogIndex();
        for (var entry : request.entries()) {
            index++;
            if (!log.matches(index, entry.term())) { // A late message must not cut off newer entries.
                putEntry(index, entry);
            }
        }
        commitUpTo(Math.min(request.leaderCommit(), index)); // Entries after index may be an old leader's.
        acknowledge(sender, index);
    }
    // end::follow[]

    void acknowledge(String sender, long matchIndex) {
        var reply = new AppendEntriesReply(currentTerm, true, matchIndex, 0);
        persist();
        send(sender, reply);
    }

    AppendEntriesReply failure(long conflictIndex) {
        return new AppendEntriesReply(currentTerm, false, 0, conflictIndex);
    }

    /** Stores an entry, in place of the one at its index and all that follow it. */
    void putEntry(long index, RaftLog.Entry entry) {
        if (index <= commitIndex) { // Only a bug or a lost disk can cause this.
            throw new FatalError("Leader Completeness: " + leader + " lacks the committed entry " + index);
        }
        log.put(index, entry);
    }

    // tag::reply[]
    /** A late or duplicated reply cannot move {@code matchIndex} back, or {@code nextIndex} below it. */
    void receiveReply(AppendEntriesReply reply, String peer) {
        observeTerm(reply.term());
        if (role != Role.LEADER || reply.term() != currentTerm) {
            return;
        }
        Progress follower = followers.get(peer);
        long previousNextIndex = follower.nextIndex;
        if (reply.success()) {
            follower.matchIndex = Math.max(follower.matchIndex, reply.matchIndex());
            follower.nextIndex = follower.matchIndex + 1;
            advanceCommitIndex();
        } else {
            follower.nextIndex = Math.clamp(reply.conflictIndex(), follower.matchIndex + 1, follower.nextIndex);
        }
        if (follower.nextIndex != previousNextIndex && follower.nextIndex <= log.lastIndex()) {
            replicate(peer);
        }
    }
    // end::reply[]

    /** The term and the vote stay, because this node must not vote again in the term that it won. */
    private void resign() {
        leader = null;
        role = Role.FOLLOWER;
        resetElectionTimer();
        hints.label("role", "follower");
    }

    // tag::commit[]
    /** An entry of an earlier term can be overwritten even if a majority has it: see figure 8 of the paper. */
    void advanceCommitIndex() {
        long index = indexOnMajority();
        if (index > commitIndex && log.termAt(index) == currentTerm) {
            commitUpTo(index);
        }
    }
    // end::commit[]

    /** Returns the highest index that a majority has. If five nodes have 9, 9, 7, 4 and 2 entries, that is 7. */
    long indexOnMajority() {
        var matchIndexes = new ArrayList<Long>();
        for (var member : members()) {
            matchIndexes.add(member.equals(id()) ? persistedIndex : followers.get(member).matchIndex);
        }
        matchIndexes.sort(Comparator.reverseOrder());
        return matchIndexes.get(majority() - 1);
    }

    // tag::apply[]
    void commitUpTo(long index) {
        commitIndex = Math.max(commitIndex, index);
        while (lastApplied < commitIndex) {
            applyNextEntry();
        }
        applied.signalAll();
    }
    // end::apply[]

    void applyNextEntry() {
        lastApplied++;
        RaftLog.Entry entry = log.get(lastApplied);
        invariants.agree("entry applied at index " + lastApplied, entry); // State Machine Safety
        entry.command().ifPresent(this::applyCommand);
    }

    void applyCommand(Command command) {
        sessions.applyOnce(command, stateMachine::apply);
    }

    @Override
    void main() {
        serve();
    }
}
