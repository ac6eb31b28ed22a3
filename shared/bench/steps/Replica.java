package bench.steps;

import bench.source.Starter;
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
    private final Coverage coverage;
    private final Group group;
    private final Promises promises;
    private final Map<Long, Received> receivedByTerm = new HashMap<>();
    private Log log;
    private long highestStoredIndex;
    private Received current;
    private long term;
    private long commitIndex;
    private boolean isLeader;

    Replica(String id, Reflected fields, Coverage coverage, Group group, Promises promises) {
        this.id = id;
        this.fields = fields;
        this.coverage = coverage;
        this.group = group;
        this.promises = promises;
        List.of(Starter.CURRENT_TERM, Starter.COMMIT_INDEX, Starter.ROLE, Starter.LOG)
                .forEach(this::reread);
    }

    /** Must be called when the node has assigned a field. A part that the judge cannot read stays 0, false or empty. */
    void reread(Starter field) {
        switch (field) {
            case CURRENT_TERM -> {
                term = fields.number(field);
                current = receivedByTerm.computeIfAbsent(term, _ -> new Received());
            }
            case COMMIT_INDEX -> commitIndex = coverage.has(Part.COMMIT_INDEX) ? fields.number(field) : 0;
            case ROLE ->
                isLeader = coverage.has(Part.ROLE) && fields.text(field).equalsIgnoreCase(Starter.LEADER.name());
            case LOG, ENTRIES, LAST_INCLUDED_INDEX, LAST_INCLUDED_TERM ->
                log = coverage.has(Part.LOG) ? new MemoryLog(fields.get(Starter.LOG)) : new SavedState();
            default -> {}
        }
    }

    void storing(long index) {
        highestStoredIndex = Math.max(highestStoredIndex, index);
    }

    /** Whether the log has an entry that the judge did not see the node store. */
    boolean hasUnseenEntries() {
        return log.lastIndex() > highestStoredIndex && log.size() > 0;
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
        return coverage.has(Part.VOTE) ? new Ballot(term, fields.text(Starter.VOTED_FOR)) : promises.ballotIn(term);
    }

    boolean isLeader() {
        return isLeader;
    }

    long commitIndex() {
        return commitIndex;
    }

    long lastApplied() {
        return fields.number(Starter.LAST_APPLIED);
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
        if (!coverage.has(Part.VOTE)
                || ballot().candidate().equals(id)
                || promises.ballotIn(term()).candidate().equals(id)) {
            voters.add(id);
        }
        if (!coverage.has(Part.MESSAGES)) {
            voters.addAll(hearsay().votersFor(id));
        }
        return voters;
    }

    void receivedEntries(long term, long lastIndex) {
        Received received = receivedIn(term);
        received.lastOfferedIndex = Math.max(received.lastOfferedIndex, lastIndex);
    }

    /** Whether the node has any grounds to think that the leader of its term has this entry too. */
    boolean hasHeardOf(Position entry) {
        return entry.term() == term()
                || entry.index() <= Math.max(commitIndex(), current.lastOfferedIndex)
                || hearsay().mayHaveReached(id);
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
        long acknowledged = current.acknowledged.getOrDefault(follower, 0L);
        if (coverage.has(Part.MESSAGES) || !current.hasWon) {
            return acknowledged;
        }
        Position shared = hearsay().endOfLog(follower);
        while (shared.index() > acknowledged && !log.has(shared)) {
            shared = group.before(shared);
        }
        return Math.max(acknowledged, shared.index());
    }

    Hearsay hearsay() {
        return group.hearsayIn(term);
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
