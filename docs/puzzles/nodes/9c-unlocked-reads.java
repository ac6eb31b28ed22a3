//JAVA 25+
//SOURCES ../../../shared/node/*.java
//SOURCES 9c-small-groups.java
//MAIN UnlockedReadsNode

import java.util.ArrayList;

/**
 * Uses two-phase commit only for transactions that write. A whole one can commit between two reads of another. The
 * puzzle's clients list their steps in the order of the shards.
 */
final class UnlockedReadsNode extends SmallGroupsNode {
    @Override
    TxnOk coordinate(Transaction transaction) {
        if (transaction.steps().stream().anyMatch(step -> step.kind().equals("append"))) {
            return super.coordinate(transaction); // two-phase commit, with locks
        }
        var results = new ArrayList<Transaction.Step>();
        for (int shard : transaction.shards()) {
            TxnOk part = runInOneShard(transaction.partIn(shard));
            results.addAll(part.txn());
        }
        return new TxnOk(results);
    }

    @Override
    void main() {
        serve();
    }
}
