package bench.checker.txn;

import static bench.checker.txn.DependencyGraph.ANTI;
import static bench.checker.txn.DependencyGraph.ATOMIC;
import static bench.checker.txn.DependencyGraph.INFERRED;
import static bench.checker.txn.DependencyGraph.PROCESS;
import static bench.checker.txn.DependencyGraph.REALTIME;
import static bench.checker.txn.DependencyGraph.RW_PROCESS;
import static bench.checker.txn.DependencyGraph.RW_REALTIME;
import static bench.checker.txn.DependencyGraph.WR;
import static bench.checker.txn.DependencyGraph.WW;
import static bench.checker.txn.DependencyGraph.WW_ATOMIC;
import static bench.checker.txn.DependencyGraph.WW_CAUSAL;
import static bench.checker.txn.DependencyGraph.WW_MONOTONIC;
import static bench.checker.txn.DependencyGraph.WW_PROCESS;
import static bench.checker.txn.DependencyGraph.WW_REALTIME;

import bench.history.Operation;
import java.util.Arrays;
import java.util.List;
import text.Durations;

/**
 * Transactions each of which must come before the next, and the last before the first.
 *
 * @param transactions by their place in the history
 * @param types of the edge from each to the next, as in {@link DependencyGraph}
 */
record Cycle(int[] transactions, int[] types) {
    /** Why one transaction precedes another by what they read and wrote, in words; as {@link Dependencies#because}. */
    interface Reasons {
        String because(int from, int to, int type, String fromName, String toName);
    }

    int length() {
        return transactions.length;
    }

    boolean has(int type) {
        return count(type) > 0;
    }

    /** The anomaly's name, from the kinds of edges (Adya; the names of the subtler ones are Elle's). */
    String name() {
        if (count(~(WW | WR | ATOMIC | WW_CAUSAL)) == 0) { // it holds though nobody looks at anti-dependencies
            if (has(WW_CAUSAL)) return "causality-violation";
            if (has(WW_ATOMIC)) return "fractured-read";
            if (has(WW_MONOTONIC)) return "observed-transaction-vanishes";
        }
        long antiDependencies = count(ANTI);
        var base = antiDependencies == 0 && count(INFERRED) == 0 // as CycleSearch says of inferred ones
                ? count(WR) > 0 ? "G1c" : "G0"
                : antiDependencies <= 1
                        ? "G-single-item"
                        : hasAdjacentAntiDependencies() ? "G2-item" : "G-nonadjacent-item";
        if (count(REALTIME | WW_REALTIME | RW_REALTIME) > 0) return base + "-realtime";
        return base + (count(PROCESS | WW_PROCESS | RW_PROCESS) > 0 ? "-process" : "");
    }

    /** Returns the kind of dependency from each transaction to the next. */
    List<String> dependencies() {
        return Arrays.stream(types).mapToObj(Cycle::dependency).toList();
    }

    private static String dependency(int type) {
        return switch (type) {
            case PROCESS -> "process";
            case REALTIME -> "realtime";
            case WR -> "wr";
            default -> (type & ANTI) != 0 ? "rw" : "ww";
        };
    }

    private long count(int ofTypes) {
        return Arrays.stream(types).filter(type -> (type & ofTypes) != 0).count();
    }

    private boolean hasAdjacentAntiDependencies() {
        for (int i = 0; i < types.length; i++)
            if ((types[i] & ANTI) != 0 && (types[(i + 1) % types.length] & ANTI) != 0) return true;
        return false;
    }

    /** In words: who the transactions are, why each precedes the next, and why that cannot be. */
    String tell(Transactions txns, Reasons reasons) {
        var text = new StringBuilder();
        for (int i = 0; i < length(); i++)
            text.append(i == 0 ? "" : ", ").append(name(i)).append(" = ").append(txns.show(transactions[i]));
        text.append(". ");
        for (int i = 0; i < length(); i++) {
            int next = (i + 1) % length();
            text.append(i == 0 ? "" : "; ").append(next == 0 ? "but " : "");
            text.append(name(i)).append(" < ").append(name(next)).append(", because ");
            text.append(because(txns, reasons, i, next));
        }
        return text.append(": a contradiction!").toString();
    }

    private String because(Transactions txns, Reasons reasons, int i, int next) {
        int from = transactions[i];
        int to = transactions[next];
        return switch (types[i]) {
            case PROCESS -> txns.get(from).invocation().client() + " executed " + name(i) + " before " + name(next);
            case REALTIME ->
                name(i) + " completed " + gap(txns.get(from), txns.get(to)) + "before " + name(next) + " was invoked";
            default -> reasons.because(from, to, types[i], name(i), name(next));
        };
    }

    /** Returns the time between two transactions with a trailing space, or nothing if the history does not give it. */
    private static String gap(Operation<Txn> earlier, Operation<Txn> later) {
        if (!earlier.completion().hasTime() || !later.invocation().hasTime()) {
            return "";
        }
        return Durations.seconds(later.startNanos() - earlier.endNanos()) + " ";
    }

    private static String name(int place) {
        return "T" + (place + 1);
    }
}
