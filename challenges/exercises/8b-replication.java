///usr/bin/env true; exec "$(dirname "$0")/../../jbang" run "$0" "$@"
//JAVA 25+
//SOURCES ../../shared/node/*.java
//SOURCES ../8a.java
//SOURCES ../raft/Command.java
//SOURCES ../raft/KeyValueStore.java
//SOURCES ../raft/Operation.java
//SOURCES ../raft/RaftLog.java
//SOURCES ../raft/Result.java
//SOURCES ../raft/SessionPool.java
//SOURCES ../raft/SessionTable.java
//MAIN Stage8b

import java.time.*;
import java.util.*;
import node.*;
import tools.jackson.databind.JsonNode;

/**
 * Stage 8b: a linearizable key-value store on Raft's replicated log (sections 5.3, 5.4 and 8 of the Raft paper). Any node
 * can receive a read, a write or a compare-and-set. Any network fault can happen and nodes can pause, but no node
 * crashes.
 *
 * <p>The election, the store, and the path of a request to the leader's log are finished. Your part is to get the log to
 * the followers, and to decide when an entry is committed.
 *
 * <p>{@link #putEntry} and {@link #applyNextEntry} state the paper's safety properties. The later stages can extend this
 * class, so keep the names of its fields and methods.
 */
class Stage8b extends ElectionNode {
    /** How long one attempt to commit a command may take. */
    static final Duration ATTEMPT_TIMEOUT = ELECTION_TIMEOUT.multipliedBy(2);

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

    /** Replicates a key-value store. Each request of a client becomes an operation in the log. */
    Stage8b() {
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
    Stage8b(StateMachine stateMachine) {
        this.stateMachine = stateMachine;
        on(Forward.class, request -> new ForwardOk(propose(request.command())));
        on(AppendEntries.class, this::receiveEntries);
        on(AppendEntriesReply.class, this::receiveReply);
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
    private Result submit(Command command) {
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
        return rpc(knownLeader(), new Forward(command), ATTEMPT_TIMEOUT).result();
    }

    String knownLeader() {
        if (leader == null) {
            throw new RpcError(RpcError.TEMPORARILY_UNAVAILABLE, id() + " knows of no leader");
        }
        return leader;
    }

    /** Awaits the command itself and not its index, because the next leader may put another entry there. */
    Result propose(Command command) {
        if (role != Role.LEADER) {
            throw new RpcError(RpcError.TEMPORARILY_UNAVAILABLE, id() + " is not the leader");
        }
        if (!log.containsAfter(commitIndex, command)) { // Retries must not add to the work of a busy leader.
            append(new RaftLog.Entry(currentTerm, Optional.of(command)));
        }
        applied.await(() -> sessions.resultOf(command).isPresent(), ATTEMPT_TIMEOUT);
        return sessions.resultOf(command).orElseThrow(() -> new RpcError(RpcError.TIMEOUT, "not committed yet"));
    }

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

    @Override
    boolean isUpToDate(RequestVote request) {
        // TODO: A candidate that lacks a committed entry must not win.
        return true;
    }

    /** A new leader appends a <i>no-op</i>. Committing it commits the entries that earlier leaders left behind. */
    @Override
    void startLeading() {
        for (var peer : otherMembers()) {
            followers.put(peer, new Progress(log.lastIndex() + 1));
        }
        persistedIndex = 0;
        append(new RaftLog.Entry(currentTerm, Optional.empty()));
    }

    /** A heartbeat repeats what the follower has not confirmed, which repairs any lost message. */
    @Override
    void sendHeartbeat(String peer) {
        replicate(peer);
    }

    void replicate(String peer) {
        long prevLogIndex = followers.get(peer).nextIndex - 1;
        var entries = log.entriesAfter(prevLogIndex, hints.vary("batch size", BATCH_SIZE, 2));
        send(peer, new AppendEntries(currentTerm, prevLogIndex, log.termAt(prevLogIndex), entries, commitIndex));
    }

    private void receiveEntries(AppendEntries request, String sender) {
        observeTerm(request.term());
        if (request.term() < currentTerm) {
            send(sender, failure(log.lastIndex() + 1));
            return;
        }
        follow(sender);
        // TODO: The follower ignores the entries. Check that they continue its log, store them with putEntry(), learn
        // what is committed, and reply with acknowledge() or failure().
    }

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
        assert index > commitIndex : "Leader Completeness: " + leader + " lacks the committed entry " + index;
        log.put(index, entry);
    }

    void receiveReply(AppendEntriesReply reply, String peer) {
        observeTerm(reply.term());
        // TODO: Update the follower's Progress. The reply may be late, or a duplicate. If it moves nextIndex, and
        // the follower still lacks entries, replicate() at once: heartbeats alone are too slow to catch up.
    }

    void advanceCommitIndex() {
        // TODO: The leader commits an entry that no other node has. Count the copies on members().
        commitUpTo(persistedIndex);
    }

    void commitUpTo(long index) {
        commitIndex = Math.max(commitIndex, index);
        while (lastApplied < commitIndex) {
            applyNextEntry();
        }
        applied.signalAll();
    }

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
