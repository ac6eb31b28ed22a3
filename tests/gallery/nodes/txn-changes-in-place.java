///usr/bin/env jbang "$0" "$@" ; exit $?
//JAVA 25+
//DEPS tools.jackson.core:jackson-databind:3.3.0
//SOURCES ../../../shared/node/*.java
//SOURCES ../../../shared/kv/*.java
//SOURCES messages/TxnMessages.java
//MAIN TransactionNode

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import kv.Kv;
import node.Node;
import node.RpcError;
import tools.jackson.core.type.TypeReference;
import tools.jackson.databind.JsonNode;

/** All registers are in one page of lin-kv, and "root" says which. It is changed in place, before it is certain who was first. */
final class TransactionNode extends Node implements TxnMessages {
    private final Kv<String> root = new Kv<>(this, Kv.LIN, String.class);
    private final Kv<Long> versions = new Kv<>(this, Kv.LIN, Long.class);
    private final Kv<List<Op>> pages = new Kv<>(this, Kv.LIN, new TypeReference<List<Op>>() {});

    TransactionNode() {
        on(Txn.class, m -> {
            long version = versions.read("version").orElse(0L);
            var page = page();
            var registers = new LinkedHashMap<JsonNode, Op>();
            for (var op : pages.read(page).orElseThrow()) registers.put(op.k(), op);
            var done = new ArrayList<Op>();
            for (var op : m.txn()) {
                if (!op.isRead()) registers.put(op.k(), op);
                done.add(op.with(
                        registers.containsKey(op.k()) ? registers.get(op.k()).v() : null));
            }
            if (m.txn().stream().allMatch(Op::isRead)) return new TxnOk(done);
            pages.write(page, List.copyOf(registers.values())); // blamed
            if (!versions.casOrCreate("version", version, version + 1))
                throw new RpcError(RpcError.TXN_CONFLICT, "another transaction was first");
            return new TxnOk(done);
        });
    }

    private String page() {
        var page = root.read("root");
        if (page.isPresent()) return page.get();
        var own = "page of " + id();
        pages.write(own, List.of());
        root.casOrCreate("root", own, own);
        return root.read("root").orElseThrow();
    }

    void main() {
        serve();
    }
}
