///usr/bin/env jbang "$0" "$@" ; exit $?
//SOURCES ../../../shared/node/*.java
//SOURCES parts/StoredSumNode.java
//MAIN CounterNode

// run: 4 --time-limit 3 --latency 10
// caught for: never ok
// told: no add succeeded
// seeds: 1
// look-alike: challenges/4.java

import kv.Kv;

/** A compare-and-set of a key that does not exist fails, and goes on failing, where nobody creates the key. */
final class CounterNode extends StoredSumNode {
    CounterNode() {
        super(Kv.SEQ);
        on(Read.class, m -> new ReadOk(storedSum()));
        on(Add.class, m -> {
            while (true) {
                long sum = storedSum();
                if (store.cas("sum", sum, sum + m.delta())) return new AddOk();
            }
        });
    }
}
