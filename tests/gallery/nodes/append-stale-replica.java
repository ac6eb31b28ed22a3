///usr/bin/env jbang "$0" "$@" ; exit $?
//SOURCES ../../../shared/node/*.java
//SOURCES parts/ListTxnNode.java
//MAIN TransactionNode

// run: -w txn-list-append --node-count 2 --concurrency 4n --rate 100 --time-limit 5 --max-txn-length 2
// caught for: G-single-item-process
// caught for: G-single-item-realtime
// caught for: G-nonadjacent-item-process
// seeds: 60
// look-alike: tests/gallery/nodes/append-primary.java
//
// run: -w txn-list-append --node-count 3 --concurrency 3n --rate 100 --time-limit 5 --latency 20
// --latency-dist exponential --consistency-models strong-session-causal
// caught for: causality-violation-process
// seeds: 5
// look-alike: tests/gallery/nodes/append-primary.java

import java.time.Duration;
import java.util.List;
import node.Notice;
import tools.jackson.databind.node.ArrayNode;

/**
 * All that append go to one node, but who only reads is served by a copy, which is renewed every 100 ms. Each state is one that
 * was; but a client may not find what it has just been told, nor even what it has just written.
 */
final class TransactionNode extends ListTxnNode {
    record Copy(List<Op> lists) implements Notice {}

    TransactionNode() {
        on(Txn.class, m -> {
            boolean readsOnly = m.txn().stream().allMatch(Op::isRead);
            return readsOnly ? execute(m.txn()) : rpc(nodes().getFirst(), new Execute(m.txn()));
        });
        on(Execute.class, m -> execute(m.txn()));
        on(Copy.class, m -> {
            for (var copy : m.lists()) lists.put(copy.k(), (ArrayNode) copy.v()); // blamed
        });
        every(Duration.ofMillis(100), () -> {
            if (!id().equals(nodes().getFirst())) return;
            var copies = lists.entrySet().stream()
                    .map(list -> new Op("r", list.getKey(), list.getValue()))
                    .toList();
            for (var peer : peers()) send(peer, new Copy(copies));
        });
    }

    @Override
    Op carryOut(Op op) {
        if (op.isRead()) return super.carryOut(op);
        listOf(op.k()).add(op.v()); // blamed
        return op;
    }
}
