///usr/bin/env jbang "$0" "$@" ; exit $?
//SOURCES ../../../shared/node/*.java
//SOURCES parts/StoredListsNode.java
//MAIN TransactionNode

// run: -w txn-list-append --node-count 2 --concurrency 4n --rate 100 --time-limit 5 --faults service-timeout
// caught for: duplicate-elements
// caught for: G1b
// caught for: lost-update
// caught for: future-read
// seeds: 60
// look-alike: tests/gallery/nodes/append-one-value.java

/**
 * Where the store does not answer, the transaction starts over, and appends once more what it has appended. Before that it reads
 * what it is going to append.
 */
final class TransactionNode extends StoredListsNode {
    TransactionNode() {
        on(Txn.class, m -> retry(() -> execute(m.txn())));
    }
}
