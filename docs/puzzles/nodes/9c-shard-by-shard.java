//JAVA 25+
//SOURCES ../../../shared/node/*.java
//SOURCES 9c-small-groups.java
//MAIN ShardByShardNode

import java.util.ArrayList;

/**
 * Commits a transaction's parts in turn, so another transaction can run between them. The puzzle's clients list their
 * steps in the order of the shards.
 */
final class ShardByShardNode extends SmallGroupsNode {
    @Override
    TxnOk coordinate(Transaction transaction) {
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
