package bench.checker.txn;

import bench.checker.PlainJson;

/**
 * Finds dirty writes on a single register: T1 writes it, reads a value of T2 from it, and writes it again. The write
 * of T2 then lies between two writes of T1, which is a cycle of write dependencies (G0).
 *
 * <p>Adya's G0 counts only the last write of each transaction, so Elle does not find this cycle. The definition in the
 * challenge counts every write.
 *
 * <p>A node that buffers writes and reads past its buffer returns similar reads without any dirty write. So a case
 * counts only if T1 had just read its own write, or if T2 was itself between two writes of the register.
 */
final class DirtyWrites {
    private DirtyWrites() {}

    static void note(Transactions txns, Anomalies anomalies) {
        for (int step = 0; step < txns.stepCount(); step++) {
            if (isLaterReadOfAnother(txns, step)) {
                noteIfBetweenWrites(txns, step, anomalies);
            }
        }
    }

    /** Returns whether the step reads another transaction's value from a key that its own has used before. */
    private static boolean isLaterReadOfAnother(Transactions txns, int step) {
        int reader = txns.transaction(step);
        if (!txns.isRead(step) || txns.isExternal(step) || !txns.isOk(reader) || txns.version(step) < 0) {
            return false;
        }
        int writer = txns.writer(txns.version(step));
        return writer != reader && !txns.isFailed(writer);
    }

    private static void noteIfBetweenWrites(Transactions txns, int read, Anomalies anomalies) {
        int before = nearestWrite(txns, read, -1);
        int after = nearestWrite(txns, read, +1);
        if (before < 0 || after < 0) {
            return;
        }
        if (txns.isFinal(txns.version(read)) && !isReadBack(txns, before, read)) {
            return;
        }
        int reader = txns.transaction(read);
        int writer = txns.writer(txns.version(read));
        anomalies.noteBeyond(
                "G0",
                txns.evidence(read, reader, writer),
                () -> "a dirty write on key " + PlainJson.show(txns.step(read).key()) + ": T1 wrote "
                        + value(txns, before) + ", read " + value(txns, read) + " from T2, and then wrote "
                        + value(txns, after) + ", so T2's write took effect between two writes of T1. T1 = "
                        + txns.show(reader) + ", T2 = " + txns.show(writer));
    }

    /** Returns the closest write of the same transaction to the same key in a direction, or -1 if there is none. */
    private static int nearestWrite(Transactions txns, int read, int direction) {
        int first = txns.firstStep(txns.transaction(read));
        int end = txns.endStep(txns.transaction(read));
        for (int step = read; step >= first && step < end; step += direction) {
            if (!txns.isRead(step) && txns.key(step) == txns.key(read)) {
                return step;
            }
        }
        return -1;
    }

    private static boolean isReadBack(Transactions txns, int write, int end) {
        for (int step = write + 1; step < end; step++) {
            if (txns.isRead(step) && txns.version(step) == txns.version(write)) {
                return true;
            }
        }
        return false;
    }

    private static String value(Transactions txns, int step) {
        return PlainJson.show(txns.step(step).value());
    }
}
