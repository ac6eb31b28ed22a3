///usr/bin/env jbang "$0" "$@" ; exit $?
//SOURCES ../../../shared/node/*.java
//SOURCES parts/RegisterTxnNode.java
//MAIN TransactionNode

// run: 6a --time-limit 5 --rate 200
// caught for: malformed answer
// told: wrong number of operations \(\d+ instead of \d+\)
// seeds: 1
// look-alike: challenges/6a.java

/** Answers with what was read, since the client knows what it has written. It wants the whole transaction back. */
final class TransactionNode extends RegisterTxnNode {
    TransactionNode() {
        on(Txn.class, m -> {
            var done = m.txn().stream().map(this::carryOut).toList();
            return new TxnOk(done.stream().filter(Op::isRead).toList());
        });
    }
}
