///usr/bin/env jbang "$0" "$@" ; exit $?
//JAVA 25+
//DEPS tools.jackson.core:jackson-databind:3.3.0
//SOURCES ../../../shared/node/*.java
//SOURCES parts/RegisterTxnNode.java
//MAIN TransactionNode

/** Right: all transactions go to one node, which carries out one at a time. */
final class TransactionNode extends RegisterTxnNode {
    TransactionNode() {
        on(Txn.class, m -> rpc(nodes().getFirst(), new Execute(m.txn())));
        on(Execute.class, m -> execute(m.txn()));
    }

    void main() {
        serve();
    }
}
