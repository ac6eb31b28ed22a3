import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.Set;

/** What a node of 5c-majority.java knows of another one. */
final class Peer {
    final Set<LamportNode.Event> lacks = new LinkedHashSet<>();
    long promise;
    boolean isTold; // just now

    private long epoch = -1; // in which it last told this life a page of all it had; in the next it may be another life
    private int recalled; // how many events these pages had
    private boolean hasToldAll;

    /** It lacks all until it says otherwise; what its earlier life has acknowledged counts for no majority any more. */
    void hasForgotten(Collection<LamportNode.Event> kept, Collection<LamportNode.Event> waitingForAMajority) {
        lacks.addAll(kept);
        lacks.addAll(waitingForAMajority); // a commit is kept in another form than it came in
    }

    int recalledIn(long epoch) {
        return epoch == this.epoch ? recalled : 0;
    }

    boolean hasToldAllIn(long epoch) {
        return epoch == this.epoch && hasToldAll;
    }

    /** Notes a page of so many events. One that is not full is the last. */
    void recall(long epoch, int events) {
        recalled = recalledIn(epoch) + events;
        hasToldAll = events < Events.PAGE;
        this.epoch = epoch;
    }
}
