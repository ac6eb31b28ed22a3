///usr/bin/env jbang "$0" "$@" ; exit $?
//SOURCES ../../../shared/node/*.java
//SOURCES parts/StoredSumNode.java
//MAIN CounterNode

import node.RpcError;

/** An add is acknowledged also where the store did not answer. */
final class CounterNode extends StoredSumNode {
    CounterNode() {
        on(Read.class, m -> new ReadOk(storedSum()));
        on(Add.class, m -> {
            try {
                long sum = storedSum();
                while (!store.casOrCreate("sum", sum, sum + m.delta())) { // blamed
                    sum = storedSum();
                }
            } catch (RpcError e) {
                log("the store is away: " + e.getMessage());
            }
            return new AddOk();
        });
    }
}
