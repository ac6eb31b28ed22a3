package bench.steps;

import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/** One incarnation of a node: its fields, and the votes and acknowledgements that it has really received. */
final class Replica {
    /** What the node has received in one term, and whether it has won that term. */
    private static final class Received {
        private final Set<String> voters = new HashSet<>();
        private final Map<String, Long> acknowledged = new HashMap<>();
        private long lastOfferedIndex;
        private boolean hasWon;
    }

    private final String id;
    private final Reflected fields;
    private final Log log;
    private final Group group;
    private final Promises promises;
    private final Map<Long, Received> receivedByTerm = new HashMap<>();
    private Received current;
    private long term;
    private long commitIndex;
    private boolean isLeader;

    Replica(String id, Reflected fields, Log log, Group group, Promises promises) {
        this.id = id;
        this.fields = fields;
        this.log = log;
        this.group = group;
        this.promises = promises;
        List.of("currentTerm", "commitIndex", "role").forEach(this::reread);
    }

    /** Must be called when the node has assigned a field. Nearly every rule reads these three. */
    void reread(String field) {
        if (field.equals("currentTerm")) {
            term = fields.number(field);
            current = receivedByTerm.computeIfAbsent(term, _ -> new Received());
        } else if (field.equals("commitIndex") && log instanceof MemoryLog) {
            commitIndex = fields.number(field);
        } else if (field.equals("role")) {
            isLeader = fields.text(field).equals("LEADER");
        }
    }

    String id() {
        return id;
    }

    Reflected fields() {
        return fields;
    }

    Log log() {
        return log;
    }

    Group group() {
        return group;
    }

    Promises promises() {
        return promises;
    }

    long term() {
        return term;
    }

    Ballot ballot() {
        return new Ballot(term(), fields.text("votedFor"));
    }

    boolean isLeader() {
        return isLeader;
    }

    long commitIndex() {
        return commitIndex;
    }

    long lastApplied() {
        return fields.number("lastApplied");
    }

    private Received receivedIn(long someTerm) {
        return someTerm == term ? current : receivedByTerm.computeIfAbsent(someTerm, _ -> new Received());
    }

    void receivedVote(long term, String voter) {
        receivedIn(term).voters.add(voter);
    }

    /** Returns the nodes that have voted for this one in its current term. */
    Set<String> voters() {
        var voters = new TreeSet<>(current.voters);
        if (ballot().candidate().equals(id)
                || promises.ballotIn(term()).candidate().equals(id)) {
            voters.add(id);
        }
        return voters;
    }

    void receivedEntries(long term, long lastIndex) {
        Received received = receivedIn(term);
        received.lastOfferedIndex = Math.max(received.lastOfferedIndex, lastIndex);
    }

    /** Whether the node has any grounds to think that the leader of its term has this entry too. */
    boolean hasHeardOf(Position entry) {
        return entry.term() == term() || entry.index() <= Math.max(commitIndex(), current.lastOfferedIndex);
    }

    void won() {
        current.hasWon = true;
        group.elected(id, term(), log.last());
    }

    boolean hasWon(long term) {
        return receivedIn(term).hasWon;
    }

    void receivedAcknowledgement(long term, String follower, long index) {
        Received received = receivedIn(term);
        if (received.hasWon && index > received.acknowledged.getOrDefault(follower, 0L)) {
            received.acknowledged.put(follower, index);
        }
    }

    long acknowledgedBy(String follower) {
        return current.acknowledged.getOrDefault(follower, 0L);
    }

    /** Returns the committed configuration and any later ones. Designs differ in which of them they act on. */
    List<Set<String>> configurations() {
        return group.configurationsFrom(commitIndex(), log);
    }

    boolean isMajority(Collection<String> nodes) {
        return configurations().stream()
                .anyMatch(members -> members.stream().filter(nodes::contains).count() > members.size() / 2);
    }

    /** Returns the index up to which the disk has this node's log. */
    long savedIndex() {
        long index = Math.min(log.lastIndex(), promises.disk().lastIndex());
        while (index > log.base().index() && !promises.disk().has(log.at(index))) {
            index--;
        }
        return index;
    }

    /** Whether a restart with this state would keep the node's promise about its term and its vote. */
    boolean isPromiseKeptBy(Ballot state) {
        Ballot promised = promises.ballot();
        return state.keeps(promised)
                || (state.term() == promised.term() && group.isLeader(state.candidate(), state.term()));
    }

    /** Returns the subject of a sentence, such as "n2, leader of term 9,". */
    @Override
    public String toString() {
        return id + (hasWon(term()) ? ", leader of term " : ", in term ") + term() + ",";
    }
}
