///usr/bin/env jbang "$0" "$@" ; exit $?
//SOURCES ../../../shared/node/*.java
//SOURCES parts/ListTxnNode.java
//MAIN TransactionNode

// run: -w txn-list-append --node-count 2 --concurrency 4n --rate 100 --time-limit 5 --max-txn-length 1
// caught for: incompatible-order
// caught for: G0-process
// caught for: G0-realtime
// seeds: 20
// look-alike: tests/gallery/nodes/append-primary.java
//
// run: -w txn-list-append --node-count 2 --concurrency 4n --rate 100 --time-limit 5
// caught for: reversed-appends
// seeds: 20
// look-alike: tests/gallery/nodes/append-primary.java

/** New elements come first, as in a linked list: what was read is no beginning of what is read later. */
final class TransactionNode extends ListTxnNode {
    TransactionNode() {
        executeOnLeader();
    }

    @Override
    Op carryOut(Op op) {
        if (op.isRead()) return super.carryOut(op);
        listOf(op.k()).insert(0, op.v());
        return op;
    }
}
