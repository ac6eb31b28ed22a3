package bench.checker;

import bench.checker.txn.MicroOp;
import bench.checker.txn.Txn;
import bench.history.Operation;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;

/** Who saw a transaction and missed what comes with it, by the definitions: every pair of transactions, every step. */
final class Sights {
    static final Set<String> NAMES = Set.of(
            "observed-transaction-vanishes", "fractured-read", "causality-violation", "causality-violation-process");

    /**
     * That somebody read a key that somebody it knows of wrote.
     *
     * @param names what it is where the version that was read is the older one
     */
    record Sight(MicroOp read, MicroOp write, Set<String> names) {}

    private final List<Operation<Txn>> operations;

    private Sights(List<Operation<Txn>> operations) {
        this.operations = operations;
    }

    static List<Sight> in(List<Operation<Txn>> operations) {
        var sights = new Sights(operations);
        var found = new ArrayList<Sight>();
        for (int reader = 0; reader < operations.size(); reader++) {
            var known = sights.known(reader, false);
            var knownToProcess = sights.known(reader, true);
            for (int writer = 0; writer < operations.size(); writer++)
                for (var write : TxnBruteForceTest.outward(sights.steps(writer), false))
                    for (var read : TxnBruteForceTest.outward(sights.steps(reader), true)) {
                        if (writer == reader || !read.key().equals(write.key())) continue;
                        var names = new HashSet<String>();
                        int seenIn = sights.seenIn(reader, writer);
                        if (seenIn >= 0) names.add("fractured-read");
                        if (seenIn >= 0 && seenIn < sights.place(reader, read))
                            names.add("observed-transaction-vanishes");
                        if (known.get(writer)) names.add("causality-violation");
                        if (knownToProcess.get(writer)) names.add("causality-violation-process");
                        if (!names.isEmpty()) found.add(new Sight(read, write, names));
                    }
        }
        return found;
    }

    private List<MicroOp> steps(int transaction) {
        return operations.get(transaction).action().txn();
    }

    private int place(int transaction, MicroOp step) {
        var steps = steps(transaction);
        int place = 0;
        while (steps.get(place) != step) place++;
        return place;
    }

    /** The first step of {@code reader} that saw what {@code writer} left of a key; -1 where there is none. */
    private int seenIn(int reader, int writer) {
        return TxnBruteForceTest.outward(steps(reader), true).stream()
                .filter(read -> hasLeft(writer, read))
                .mapToInt(read -> place(reader, read))
                .min()
                .orElse(-1);
    }

    private boolean hasLeft(int writer, MicroOp read) {
        var seen = read.value() instanceof List<?> list ? list.isEmpty() ? null : list.getLast() : read.value();
        return TxnBruteForceTest.outward(steps(writer), false).stream()
                .anyMatch(write -> write.key().equals(read.key()) && Objects.equals(write.value(), seen));
    }

    /** All whose writes it read, and of lists those of earlier elements too; and whom those know. */
    private BitSet known(int reader, boolean ofSessions) {
        var known = new BitSet();
        var queue = new BitSet();
        queue.set(reader);
        while (!queue.isEmpty()) {
            int knowing = queue.nextSetBit(0);
            queue.clear(knowing);
            for (int other = 0; other < operations.size(); other++) {
                boolean isBefore = ofSessions
                        && operations.get(other).process()
                                == operations.get(knowing).process()
                        && operations.get(other).completion().index()
                                < operations.get(knowing).invocation().index();
                if (other == knowing || known.get(other) || !isBefore && !hasSeen(knowing, other)) continue;
                known.set(other);
                queue.set(other);
            }
        }
        return known;
    }

    private boolean hasSeen(int reader, int writer) {
        return TxnBruteForceTest.outward(steps(reader), true).stream()
                .filter(read -> isOfAnother(reader, read))
                .anyMatch(read -> hasLeft(writer, read)
                        || steps(writer).stream()
                                .anyMatch(write -> !write.isRead()
                                        && write.key().equals(read.key())
                                        && read.elements().contains(write.value())));
    }

    /** Whether what was read is what another left of the key. */
    private boolean isOfAnother(int reader, MicroOp read) {
        for (int other = 0; other < operations.size(); other++)
            if (other != reader && hasLeft(other, read)) return true;
        return false;
    }
}
