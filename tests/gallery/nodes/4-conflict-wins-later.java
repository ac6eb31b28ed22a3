///usr/bin/env jbang "$0" "$@" ; exit $?
//SOURCES ../../../shared/node/*.java
//SOURCES parts/StoredSumNode.java
//MAIN CounterNode

// run: 4
// caught for: aborted add
// seeds: 20
// look-alike: tests/gallery/nodes/4-cas-first.java

import node.RpcError;

/** A conflict is told to the client, as an abort, and solved in the background, so that the add that was aborted is done. */
final class CounterNode extends StoredSumNode {
    CounterNode() {
        on(Read.class, m -> new ReadOk(storedSum()));
        on(Add.class, m -> {
            if (add(m.delta())) return new AddOk();
            go(() -> {
                while (!add(m.delta())) continue;
            });
            throw new RpcError(RpcError.TXN_CONFLICT, "somebody else added at the same time");
        });
    }

    private boolean add(long delta) {
        long sum = storedSum();
        return store.casOrCreate("sum", sum, sum + delta); // blamed
    }
}
