///usr/bin/env jbang "$0" "$@" ; exit $?
//SOURCES ../../../shared/node/*.java
//SOURCES parts/RegisterTxnNode.java
//MAIN TransactionNode

/** Right: all transactions go to one node, which carries out one at a time. */
final class TransactionNode extends RegisterTxnNode {
    TransactionNode() {
        executeOnLeader();
    }
}
