///usr/bin/env jbang "$0" "$@" ; exit $?
//SOURCES ../../../shared/node/*.java
//SOURCES parts/RegisterTxnNode.java
//MAIN TransactionNode

// run: 6c --time-limit 6 --rate 200 --nemesis-interval 2
// caught for: G1a
// told: read \[r \d+ \d+\], written by client .*, which failed
// caught for: unavailable
// caught for: dirty-update
// seeds: 10
// look-alike: challenges/6c.java

import java.util.List;
import node.Request;
import node.RpcError;

/**
 * A transaction is aborted where the peers cannot be told of its writes, but what it wrote here stays, and later ones read
 * it and overwrite it.
 * The run asks for total availability too, which aborts are not.
 */
final class TransactionNode extends RegisterTxnNode {
    record Install(List<Op> writes) implements Request<InstallOk> {}

    record InstallOk() {}

    TransactionNode() {
        on(Txn.class, m -> {
            var done = m.txn().stream().map(this::carryOut).toList();
            var writes = m.txn().stream().filter(op -> !op.isRead()).toList();
            if (!writes.isEmpty()) for (var peer : peers()) tell(peer, writes);
            return new TxnOk(done);
        });
        on(Install.class, m -> {
            m.writes().forEach(this::carryOut);
            return new InstallOk();
        });
    }

    private void tell(String peer, List<Op> writes) {
        try {
            rpc(peer, new Install(writes));
        } catch (RpcError e) {
            throw new RpcError(RpcError.ABORT, peer + " could not be told");
        }
    }

    @Override
    Op carryOut(Op op) {
        if (op.isRead()) return super.carryOut(op);
        store.put(op.k(), op.v()); // blamed
        log("installed [" + op.k() + ", " + op.v() + "]");
        return op;
    }
}
