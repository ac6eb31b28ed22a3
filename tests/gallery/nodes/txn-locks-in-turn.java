///usr/bin/env jbang "$0" "$@" ; exit $?
//SOURCES ../../../shared/node/*.java
//SOURCES parts/RegisterTxnNode.java
//MAIN TransactionNode

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Set;
import node.Request;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.NullNode;

/** Each key has an owner, which lends it to one transaction at a time; all are given back at the end. */
final class TransactionNode extends RegisterTxnNode {
    private static final Duration LONG = Duration.ofMinutes(1);

    record Lock(JsonNode k) implements Request<Locked> {}

    record Locked(JsonNode v) {}

    record Unlock(JsonNode k, JsonNode v) implements Request<Unlocked> {}

    record Unlocked() {}

    private final Set<JsonNode> locked = new HashSet<>();

    TransactionNode() {
        on(Lock.class, m -> {
            while (!locked.add(m.k())) sleep(Duration.ofMillis(2));
            return new Locked(store.getOrDefault(m.k(), NullNode.instance));
        });
        on(Unlock.class, m -> {
            store.put(m.k(), m.v());
            locked.remove(m.k());
            return new Unlocked();
        });
        on(Txn.class, m -> {
            var held = new LinkedHashMap<JsonNode, JsonNode>();
            var done = new ArrayList<Op>();
            for (var op : m.txn()) {
                if (!held.containsKey(op.k()))
                    held.put(op.k(), rpc(owner(op.k()), new Lock(op.k()), LONG).v());
                if (op.f().equals("w")) held.put(op.k(), op.v());
                done.add(new Op(op.f(), op.k(), held.get(op.k())));
            }
            held.forEach((k, v) -> rpc(owner(k), new Unlock(k, v), LONG));
            return new TxnOk(done);
        });
    }

    private String owner(JsonNode k) {
        return nodes().get(k.asInt() % nodes().size());
    }
}
