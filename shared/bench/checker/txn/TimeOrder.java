package bench.checker.txn;

import static bench.checker.txn.DependencyGraph.PROCESS;
import static bench.checker.txn.DependencyGraph.REALTIME;

/**
 * The order in which transactions were seen to happen, as edges of a dependency graph.
 *
 * <p>A transaction precedes all that were invoked after it completed, which would be n² edges. So time itself gets vertices:
 * moments, each followed by the next. A completed transaction leads to the next moment, and a moment leads to the transactions
 * invoked before the one after it. That is three edges a transaction, and the reachable transactions are the same.
 */
final class TimeOrder {
    private TimeOrder() {}

    /**
     * Each ok transaction leads to those of its process up to the next ok one. One of unknown outcome leads to none: it may
     * take effect when its process has long gone on.
     *
     * @param byProcess those that count, as {@link Transactions#byProcess} or {@link Transactions#sessions} has them
     */
    static void addProcessOrder(Transactions txns, int[] byProcess, DependencyGraph.Builder graph) {
        int before = -1;
        for (int transaction : byProcess) {
            if (before >= 0 && txns.process(before) == txns.process(transaction))
                graph.add(before, transaction, PROCESS);
            if (txns.isOk(transaction)) before = transaction;
        }
    }

    /**
     * Each ok transaction leads, through moments, to those that may have happened and were invoked after it completed.
     *
     * @return how many vertices the graph has with the moments
     */
    static int addRealTimeOrder(Transactions txns, DependencyGraph.Builder graph) {
        var completed = txns.byCompletion();
        int moment = txns.count(); // the first is before all completions
        int next = 0;
        for (int transaction = 0; transaction < txns.count(); transaction++) {
            int invokedAt = txns.invokedAt(transaction);
            if (next < completed.length && txns.completedAt(completed[next]) < invokedAt) {
                graph.add(moment, moment + 1, REALTIME);
                moment++;
                while (next < completed.length && txns.completedAt(completed[next]) < invokedAt)
                    graph.add(completed[next++], moment, REALTIME);
            }
            if (!txns.isFailed(transaction)) graph.add(moment, transaction, REALTIME);
        }
        return moment + 1;
    }
}
