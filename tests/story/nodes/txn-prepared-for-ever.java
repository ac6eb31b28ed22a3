///usr/bin/env jbang "$0" "$@" ; exit $?
//JAVA 25+
//DEPS tools.jackson.core:jackson-databind:3.3.0
//SOURCES ../../../shared/node/*.java
//SOURCES ../../gallery/nodes/messages/TxnMessages.java
//MAIN TransactionNode

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import node.Node;
import node.Request;
import node.RpcError;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.NullNode;

/** Two-phase commit: all nodes lock a transaction's keys, and if none refuses, all apply its writes. */
final class TransactionNode extends Node implements TxnMessages {
    record Prepare(String txn, List<Op> writes) implements Request<Vote> {}

    record Vote(boolean yes) {}

    record Finish(String txn, boolean commit) implements Request<Finished> {}

    record Finished() {}

    private final Map<JsonNode, JsonNode> store = new HashMap<>();
    private final Map<JsonNode, String> locks = new HashMap<>(); // by which transaction
    private final Map<String, List<Op>> prepared = new HashMap<>();
    private long count;

    TransactionNode() {
        on(Txn.class, m -> {
            var txn = id() + "-" + ++count;
            var own = new LinkedHashMap<JsonNode, Op>();
            var done = new ArrayList<Op>();
            for (var op : m.txn()) {
                if (op.f().equals("w")) own.put(op.k(), op);
                var stored = store.getOrDefault(op.k(), NullNode.instance);
                done.add(new Op(
                        op.f(),
                        op.k(),
                        own.containsKey(op.k()) ? own.get(op.k()).v() : stored));
            }
            if (own.isEmpty()) return new TxnOk(done);
            boolean commit = true;
            for (var node : nodes())
                commit &= rpc(node, new Prepare(txn, List.copyOf(own.values()))).yes();
            for (var node : nodes()) {
                var finish = new Finish(txn, commit);
                retry(() -> rpc(node, finish));
            }
            if (!commit) throw new RpcError(RpcError.TXN_CONFLICT, "another transaction has these keys"); // blamed
            return new TxnOk(done);
        });
        on(Prepare.class, m -> {
            for (var op : m.writes()) if (locks.containsKey(op.k())) return new Vote(false);
            for (var op : m.writes()) locks.put(op.k(), m.txn());
            prepared.put(m.txn(), m.writes());
            return new Vote(true);
        });
        on(Finish.class, m -> {
            var writes = prepared.remove(m.txn());
            if (writes != null && m.commit()) for (var op : writes) store.put(op.k(), op.v());
            locks.values().removeIf(txn -> txn.equals(m.txn()));
            return new Finished();
        });
    }

    void main() {
        serve();
    }
}
