//SOURCES GalleryNode.java
//SOURCES ../messages/TxnMessages.java

import java.util.List;
import node.Request;

/** Executes the operations of a transaction in order. A subclass stores the data, and chooses its handlers. */
abstract class BaseTxnNode extends GalleryNode implements TxnMessages {
    /** Asks another node to execute a transaction. */
    record Execute(List<Op> txn) implements Request<TxnOk> {}

    /** Returns the operation, with its result if it is a read. */
    abstract Op carryOut(Op op);

    TxnOk execute(List<Op> txn) {
        return new TxnOk(txn.stream().map(this::carryOut).toList());
    }

    /** Adds handlers that execute every transaction on the leader. */
    void executeOnLeader() {
        on(Txn.class, request -> rpc(leader(), new Execute(request.txn())));
        on(Execute.class, request -> execute(request.txn()));
    }
}
