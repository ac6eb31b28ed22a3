package bench.checker.txn;

import static bench.checker.txn.DependencyGraph.PROCESS;
import static bench.checker.txn.DependencyGraph.RW;
import static bench.checker.txn.DependencyGraph.WR;

import java.util.Arrays;
import java.util.BitSet;
import java.util.function.IntPredicate;

/**
 * Whom a transaction knows of: whose writes it read, whose writes those had read, and so on; the nearest first. All that it read
 * from are found, and all others that matter. In a history that is right those are few; where they are not, the search for them
 * is {@link #isCutOff cut off} some day. Those that it read from are found even then.
 */
final class CausalPast {
    static final int NONE = -1;

    private final long mostSteps;
    private final Transactions txns;
    private final Dependencies dependencies;
    private final int[] previous; // by transaction: the one before it of its process, where it knows what that knew
    private final int[] knownIn; // by transaction: the last search that found it
    private final int[] through; // by transaction: who told the one before of it
    private final int[]
            seenIn; // by transaction: the read by which that did, or NONE where it came later in its process
    private int[] known = new int[64];
    private int count;
    private long found; // in all searches
    private boolean isCutOff;
    private int search;
    private Components order;
    private int from; // the place in that order from which on anybody matters

    /** @param ofSessions whether a transaction knows of the earlier ones of its process, and what they knew */
    CausalPast(Transactions txns, Dependencies dependencies, boolean ofSessions, long mostSteps) {
        this.mostSteps = mostSteps;
        this.txns = txns;
        this.dependencies = dependencies;
        previous = ofSessions ? previous(txns) : filled(txns.count());
        knownIn = new int[txns.count()];
        through = new int[txns.count()];
        seenIn = new int[txns.count()];
    }

    private static int[] filled(int length) {
        var array = new int[length];
        Arrays.fill(array, NONE);
        return array;
    }

    private static int[] previous(Transactions txns) {
        var previous = filled(txns.count());
        int before = NONE;
        for (int transaction : txns.sessions()) {
            if (before != NONE && txns.process(before) == txns.process(transaction)) previous[transaction] = before;
            if (txns.isOk(transaction)) before = transaction; // as in TimeOrder
        }
        return previous;
    }

    /**
     * Turns to each transaction that may have missed a write. Behind one that missed nothing there is nothing to find for who
     * read the same: so a replica that lags for long does not cost a walk through all that time for each of its readers.
     *
     * @param candidates by an order that all who know of one another agree with
     * @param hasMissed whether the transaction, whose turn it is, missed a write of those it {@linkplain #known knows}
     * @return whether any did
     */
    boolean examineEach(Candidates candidates, IntPredicate hasMissed) {
        order = candidates.order();
        var cleared = new BitSet();
        boolean hasAnyMissed = false;
        for (int reader = 0; reader < txns.count(); reader++) {
            from = txns.isOk(reader) ? candidates.firstMissed(reader) : Candidates.NEVER;
            if (from == Candidates.NEVER) continue;
            find(reader, candidates, cleared);
            if (hasMissed.test(reader)) hasAnyMissed = true;
            else cleared.set(reader);
        }
        return hasAnyMissed;
    }

    private void find(int reader, Candidates candidates, BitSet cleared) {
        count = 0;
        search++;
        add(reader, reader, NONE);
        addSources(reader);
        for (int i = 1; i < count && !isCutOff; i++) {
            if (cleared.get(known[i]) && candidates.readsAlike(reader, known[i])) continue;
            if (found > mostSteps) isCutOff = true;
            else addSources(known[i]);
        }
    }

    /** Those that it knows of at first hand. */
    private void addSources(int knowing) {
        for (int step = txns.firstStep(knowing); step < txns.endStep(knowing); step++)
            if (txns.isSight(step)) add(txns.writer(txns.version(step)), knowing, step);
        if (previous[knowing] != NONE) add(previous[knowing], knowing, NONE);
        for (int step = txns.firstStep(knowing); step < txns.endStep(knowing); step++)
            if (txns.isSight(step)) addContained(knowing, step);
    }

    /** Who reads a list sees the earlier elements too. */
    private void addContained(int knowing, int read) {
        int version = dependencies.contained(txns.version(read));
        for (; version >= 0; version = dependencies.contained(version)) {
            if (knowing != known[0]) found++; // a long list costs also where all its writers are known
            if (!txns.isFailed(txns.writer(version))) add(txns.writer(version), knowing, read);
        }
    }

    private void add(int transaction, int knowing, int step) {
        if (knownIn[transaction] == search || order.place(transaction) < from) return;
        knownIn[transaction] = search;
        through[transaction] = knowing;
        seenIn[transaction] = step;
        if (count == known.length) known = Arrays.copyOf(known, 2 * count);
        known[count++] = transaction;
        found++;
    }

    /** Whether so many were found that the search has ended: whom somebody knows of may be missing. */
    boolean isCutOff() {
        return isCutOff;
    }

    /** Those it knows of. */
    int[] known() {
        return Arrays.copyOfRange(known, 1, count);
    }

    /** The read by which it, or who told it, learnt of {@code writer}; {@link #NONE} where that came before in its process. */
    int seenIn(int writer) {
        return seenIn[writer];
    }

    /** Whether it read itself the version that {@code writer} left of a key. */
    boolean hasRead(int writer) {
        return through[writer] == known[0] && isLast(writer);
    }

    /** Whether that read saw what {@code writer} left, and not only a list that begins with it. */
    boolean isLast(int writer) {
        return seenIn[writer] != NONE && txns.writer(txns.version(seenIn[writer])) == writer;
    }

    /** From {@code writer} through those who told of it to the transaction itself, which for some reason should come first. */
    Cycle cycleFrom(int writer) {
        int length = 1;
        for (int at = writer; at != known[0]; at = through[at]) length++;
        var transactions = new int[length];
        var types = new int[length];
        int at = writer;
        for (int i = 0; i < length; i++, at = through[at]) {
            transactions[i] = at;
            types[i] = i == length - 1 ? RW : seenIn[at] == NONE ? PROCESS : WR;
        }
        return new Cycle(transactions, types);
    }
}
