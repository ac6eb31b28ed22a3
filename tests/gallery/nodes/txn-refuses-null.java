///usr/bin/env jbang "$0" "$@" ; exit $?
//JAVA 25+
//SOURCES ../../../shared/node/*.java
//MAIN TransactionNode

import com.fasterxml.jackson.annotation.JsonFormat;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import node.Node;
import node.Request;

/** A read has no value yet, and this record wants one. */
final class TransactionNode extends Node {
    record Txn(List<Op> txn) implements Request<TxnOk> {}

    record TxnOk(List<Op> txn) {}

    @JsonFormat(shape = JsonFormat.Shape.ARRAY)
    record Op(String f, int k, Integer v) {}

    private final Map<Integer, Integer> store = new HashMap<>();

    TransactionNode() {
        on(Txn.class, m -> new TxnOk(m.txn().stream().map(this::carryOut).toList()));
    }

    private Op carryOut(Op op) {
        if (op.f().equals("w")) store.put(op.k(), op.v());
        return new Op(op.f(), op.k(), store.get(op.k()));
    }

    void main() {
        serve();
    }
}
