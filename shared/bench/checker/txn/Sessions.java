package bench.checker.txn;

import bench.checker.PlainJson;
import java.util.Arrays;

/**
 * Whether a process reads again what it had seen replaced: its own write is gone, or its reads go backwards. (Read your writes
 * and monotonic reads: Terry et al., <i>Session Guarantees for Weakly Consistent Replicated Data</i>, 1994.) No write of another
 * explains that, however late it arrives: each value is written once, so what was replaced comes back only if something forgets.
 * Of a list the order is known, so there a version that the process had never met can be too old as well.
 */
final class Sessions {
    private static final int NONE = -1;

    private final Transactions txns;
    private final Dependencies dependencies;
    private final Anomalies anomalies;
    private final int[] lastIn; // by key: the step in which the process met it last
    private final int[] replacedIn; // by version: the step in which a process met another one in its place

    private Sessions(Transactions txns, Dependencies dependencies, Anomalies anomalies) {
        this.txns = txns;
        this.dependencies = dependencies;
        this.anomalies = anomalies;
        lastIn = new int[txns.keyCount()];
        replacedIn = new int[txns.versionCount()];
        Arrays.fill(lastIn, NONE);
        Arrays.fill(replacedIn, NONE);
    }

    /** Notes {@code nonmonotonic-read}. */
    static void note(Transactions txns, Dependencies dependencies, Anomalies anomalies) {
        var sessions = new Sessions(txns, dependencies, anomalies);
        for (int transaction : txns.byProcess())
            for (int step = txns.firstStep(transaction); step < txns.endStep(transaction); step++)
                if (txns.isExternal(step) && txns.version(step) != Transactions.UNWRITTEN) sessions.meet(step);
    }

    private void meet(int step) {
        int key = txns.key(step);
        int version = txns.version(step);
        int last = lastIn[key];
        boolean isFirst = last == NONE || !isOfSameProcess(last, step);
        if (!isFirst && txns.version(last) == version) return;
        lastIn[key] = step;
        if (isFirst) return;
        if (txns.version(last) != Transactions.NOTHING) replacedIn[txns.version(last)] = step;
        int replacing = version == Transactions.NOTHING ? last : replacedIn[version];
        if (replacing != NONE && isOfSameProcess(replacing, step)) note(step, " again", replacing, " in between");
        else if (txns.isRead(step) && isOlder(step, txns.version(last))) note(step, "", last, " earlier");
    }

    private boolean isOlder(int read, int version) {
        return version != Transactions.NOTHING && dependencies.isOlder(read, version);
    }

    private boolean isOfSameProcess(int step, int other) {
        return txns.process(txns.transaction(step)) == txns.process(txns.transaction(other));
    }

    /** @param newer where the process had met what is newer than what it read */
    private void note(int read, String again, int newer, String when) {
        int reader = txns.transaction(read);
        int before = txns.transaction(newer);
        anomalies.note(
                "nonmonotonic-read",
                txns.evidence(read, before, reader),
                () -> txns.show(reader) + " read key "
                        + PlainJson.show(txns.step(read).key()) + " = "
                        + PlainJson.show(txns.step(read).value()) + again + ", although the same client had "
                        + verb(txns.step(newer))
                        + PlainJson.show(txns.step(newer).value()) + when + ", in "
                        + txns.show(before));
    }

    private static String verb(MicroOp step) {
        return switch (step.kind()) {
            case READ -> "read ";
            case WRITE -> "written ";
            case APPEND -> "appended ";
        };
    }
}
