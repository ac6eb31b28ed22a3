package bench.steps;

import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/** What a node has told other nodes that it will not forget, and its disk. Both outlive its crashes. */
final class Promises {
    private final Map<Long, String> votes = new HashMap<>();
    private final Set<Ballot> upToDateCandidates = new HashSet<>();
    private long term;
    private Position entry = Position.START;
    private SavedState disk = new SavedState();

    void wasAskedByUpToDate(Ballot candidate) {
        upToDateCandidates.add(candidate);
    }

    boolean wasUpToDate(Ballot candidate) {
        return upToDateCandidates.contains(candidate);
    }

    void voted(Ballot ballot) {
        votes.put(ballot.term(), ballot.candidate());
        term = Math.max(term, ballot.term());
    }

    /** Returns the vote that the node has sent in a term, if any. */
    Ballot ballotIn(long someTerm) {
        return votes.containsKey(someTerm) ? new Ballot(someTerm, votes.get(someTerm)) : Ballot.withoutVote(someTerm);
    }

    Ballot ballot() {
        return ballotIn(term);
    }

    void acknowledged(long inTerm, Position acknowledged) {
        term = Math.max(term, inTerm);
        if (acknowledged.index() > entry.index()) {
            entry = acknowledged;
        }
    }

    /** A later leader has replaced the entries after this one. */
    void releaseAfter(Position kept) {
        if (kept.index() < entry.index()) {
            entry = kept;
        }
    }

    /** Returns the last entry that the node has acknowledged, and that no leader has replaced. */
    Position entry() {
        return entry;
    }

    void saved(byte[] bytes, int offset) {
        if (offset == 0) {
            disk = new SavedState();
        }
        disk.read(bytes);
    }

    SavedState disk() {
        return disk;
    }
}
