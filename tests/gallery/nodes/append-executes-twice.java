///usr/bin/env jbang "$0" "$@" ; exit $?
//SOURCES ../../../shared/node/*.java
//SOURCES parts/ListTxnNode.java
//MAIN TransactionNode

// run: -w txn-list-append --node-count 2 --concurrency 4n --rate 100 --time-limit 5 --faults loss
// caught for: duplicate-elements
// seeds: 20
// look-alike: tests/gallery/nodes/append-primary.java

/** What the primary does not answer is sent again, and carried out again: it cannot tell that it has done so before. */
final class TransactionNode extends ListTxnNode {
    TransactionNode() {
        on(Txn.class, m -> retry(() -> rpc(nodes().getFirst(), new Execute(m.txn()))));
        on(Execute.class, m -> execute(m.txn()));
    }
}
