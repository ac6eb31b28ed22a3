package twophase;

import static java.time.Duration.ofSeconds;

import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import node.Node;
import node.Notice;
import node.Parallel;
import node.Request;
import node.RpcError;

/**
 * Two-phase commit with presumed abort, the example of docs/testing.adoc. The node that receives a transaction
 * coordinates it, and all others participate. This class keeps its state in memory, so it does not survive a crash.
 */
class TwoPhaseNode extends Node {
    enum State {
        PREPARED,
        COMMITTED,
        ABORTED
    }

    /** A client's request. Each transaction needs a new number. */
    record Commit(long txn) implements Request<CommitOk> {}

    record CommitOk() {}

    record Read() implements Request<ReadOk> {}

    record ReadOk(List<Long> committed) {}

    record Prepare(long txn) implements Request<PrepareOk> {}

    /** A vote to commit. */
    record PrepareOk() {}

    record Decision(long txn, State outcome) implements Notice {}

    /** Asks the coordinator to repeat its decision. */
    record Inquiry(long txn) implements Notice {}

    record Entry(long txn, String coordinator, State state) {}

    private final Map<Long, Entry> entries = new TreeMap<>();

    /** The transactions that this node is coordinating and has not decided yet. */
    private final Set<Long> undecided = new HashSet<>();

    TwoPhaseNode() {
        on(Commit.class, this::coordinate);
        on(Read.class, _ -> new ReadOk(transactions(State.COMMITTED)));
        on(Prepare.class, this::prepare);
        on(Decision.class, this::learn);
        on(Inquiry.class, this::repeatDecision);
        every(ofSeconds(1), () -> transactions(State.PREPARED).forEach(txn -> inquire(entries.get(txn))));
    }

    // tag::coordinate[]
    private CommitOk coordinate(Commit request) {
        long txn = request.txn();
        undecided.add(txn);
        State outcome = allVoteYes(txn) ? State.COMMITTED : State.ABORTED;
        store(new Entry(txn, id(), outcome));
        undecided.remove(txn);
        peers().forEach(peer -> send(peer, new Decision(txn, outcome)));
        if (outcome == State.ABORTED) {
            throw new RpcError(RpcError.ABORT, "a participant did not vote");
        }
        return new CommitOk();
    }
    // end::coordinate[]

    private boolean allVoteYes(long txn) {
        try {
            Parallel.forEach(this, peers(), peer -> rpc(peer, new Prepare(txn)));
            return true;
        } catch (RpcError _) {
            return false;
        }
    }

    private PrepareOk prepare(Prepare request, String coordinator) {
        if (!entries.containsKey(request.txn())) {
            store(new Entry(request.txn(), coordinator, State.PREPARED));
        }
        return new PrepareOk();
    }

    private void learn(Decision decision, String coordinator) {
        store(new Entry(decision.txn(), coordinator, decision.outcome()));
    }

    /** Called once per second for each transaction that is in doubt. */
    void inquire(Entry prepared) {
        send(prepared.coordinator(), new Inquiry(prepared.txn()));
    }

    /** Without an entry, the coordinator must have crashed before it decided, so no node can have committed. */
    private void repeatDecision(Inquiry inquiry, String participant) {
        long txn = inquiry.txn();
        if (!undecided.contains(txn)) {
            State outcome = entries.containsKey(txn) ? entries.get(txn).state() : State.ABORTED;
            send(participant, new Decision(txn, outcome));
        }
    }

    void store(Entry entry) {
        entries.put(entry.txn(), entry);
    }

    /** Returns the numbers of the transactions in this state, in increasing order. */
    List<Long> transactions(State state) {
        return entries.values().stream()
                .filter(entry -> entry.state() == state)
                .map(Entry::txn)
                .toList();
    }
}
