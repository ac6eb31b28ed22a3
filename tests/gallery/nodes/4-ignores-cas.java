///usr/bin/env jbang "$0" "$@" ; exit $?
//SOURCES ../../../shared/node/*.java
//SOURCES parts/StoredSumNode.java
//MAIN CounterNode

// run: 4
// caught for: wrong final read
// seeds: 5
// look-alike: challenges/4.java

/** A compare-and-set that found another value has changed nothing, but the add is acknowledged all the same. */
final class CounterNode extends StoredSumNode {
    CounterNode() {
        on(Read.class, m -> new ReadOk(storedSum()));
        on(Add.class, m -> {
            long sum = storedSum();
            store.casOrCreate("sum", sum, sum + m.delta()); // blamed
            return new AddOk();
        });
    }
}
