///usr/bin/env jbang "$0" "$@" ; exit $?
//JAVA 25+
//SOURCES ../../../shared/kv/*.java
//SOURCES ../../../shared/node/*.java
//SOURCES messages/TxnMessages.java
//MAIN TransactionNode

import java.time.Duration;
import java.util.ArrayList;
import kv.Kv;
import node.Node;
import tools.jackson.databind.JsonNode;

/** Whoever has the lock may change registers, one by one. To see that it is free and to take it are two steps. */
final class TransactionNode extends Node implements TxnMessages {
    private static final String LOCK = "lock";
    private static final String FREE = "free";

    private final Kv<String> lock = new Kv<>(this, Kv.LIN, String.class);
    private final Kv<JsonNode> registers = new Kv<>(this, Kv.LIN, JsonNode.class);

    TransactionNode() {
        on(Txn.class, m -> {
            while (!lock.read(LOCK).orElse(FREE).equals(FREE)) sleep(Duration.ofMillis(5)); // blamed
            lock.write(LOCK, id()); // blamed
            var done = new ArrayList<Op>();
            for (var op : m.txn()) done.add(carryOut(op));
            lock.write(LOCK, FREE);
            return new TxnOk(done);
        });
    }

    private Op carryOut(Op op) {
        var key = "register " + op.k();
        if (op.isRead()) return op.with(registers.read(key).orElse(null));
        registers.write(key, op.v());
        return op;
    }

    void main() {
        serve();
    }
}
