package bench.checker.txn;

import java.util.Arrays;

/**
 * Which reads may have missed a write, going by an order of the transactions that agrees with what is known: one that it has
 * between the write that was read and the reader. In a history that is right there are few, and nobody else need be looked at.
 */
final class Candidates {
    /** The place of what is not there. */
    static final int NEVER = Integer.MAX_VALUE;

    private final Transactions txns;
    private final Components order;
    private final int[] first; // by key: the place of its first write
    private final int[] next; // by version: the place of the nearest other write to its key that is not before it

    Candidates(Transactions txns, Components order) {
        this.txns = txns;
        this.order = order;
        first = new int[txns.keyCount()];
        next = new int[txns.versionCount()];
        Arrays.fill(first, NEVER);
        var later = new int[txns.keyCount()]; // by key: the version whose place is the first so far
        var writes = writes();
        for (int i = writes.length - 1; i >= 0; i--) {
            int version = (int) writes[i];
            int place = (int) (writes[i] >>> 32);
            int key = txns.key(txns.writingStep(version));
            next[version] = first[key];
            if (first[key] == place) next[later[key]] = place; // on a cycle each is before the other
            first[key] = place;
            later[key] = version;
        }
        for (int version = 0; version < next.length; version++)
            if (!isLeft(version)) next[version] = first[txns.key(txns.writingStep(version))]; // older than any
    }

    private boolean isLeft(int version) {
        return txns.isFinal(version) && !txns.isFailed(txns.writer(version));
    }

    Components order() {
        return order;
    }

    /** The versions that transactions left, by place; which stands before each. */
    private long[] writes() {
        var writes = new long[txns.versionCount()];
        int count = 0;
        for (int version = 0; version < writes.length; version++)
            if (isLeft(version)) writes[count++] = (long) order.place(txns.writer(version)) << 32 | version;
        Arrays.sort(writes, 0, count);
        return Arrays.copyOf(writes, count);
    }

    /** The place of the first write that {@code reader} may have missed, or {@link #NEVER}. */
    int firstMissed(int reader) {
        int missed = NEVER;
        for (int step = txns.firstStep(reader); step < txns.endStep(reader); step++)
            missed = Math.min(missed, firstMissedBy(step));
        return missed <= order.place(reader) ? missed : NEVER;
    }

    private int firstMissedBy(int step) {
        int version = txns.version(step);
        if (!txns.isRead(step) || !txns.isExternal(step) || version == Transactions.UNWRITTEN) return NEVER;
        return version == Transactions.NOTHING ? first[txns.key(step)] : next[version];
    }

    /** Whether {@code earlier} read the same wherever {@code reader} may have missed a write that {@code earlier} knew of. */
    boolean readsAlike(int reader, int earlier) {
        for (int step = txns.firstStep(reader); step < txns.endStep(reader); step++) {
            if (firstMissedBy(step) > order.place(earlier)) continue;
            int its = txns.externalRead(earlier, txns.key(step));
            if (its < 0
                    || txns.version(its) != txns.version(step)
                    || !txns.step(its).equals(txns.step(step))) return false;
        }
        return true;
    }
}
