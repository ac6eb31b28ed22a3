///usr/bin/env jbang "$0" "$@" ; exit $?
//SOURCES ../../../shared/node/*.java
//SOURCES parts/StoredSumNode.java
//MAIN CounterNode

// run: 4 --faults crash
// caught for: wrong final read
// seeds: 10
// look-alike: tests/gallery/nodes/4-cas-first.java

import java.time.Duration;

/** Adds are acknowledged at once and stored every second. What a node had in memory when it crashed is gone. */
final class CounterNode extends StoredSumNode {
    private long unstored;

    CounterNode() {
        on(Read.class, m -> new ReadOk(storedSum()));
        on(Add.class, m -> {
            unstored += m.delta(); // blamed
            return new AddOk();
        });
        every(Duration.ofSeconds(1), () -> {
            long delta = unstored;
            long sum = storedSum();
            if (delta > 0 && store.casOrCreate("sum", sum, sum + delta)) unstored -= delta;
        });
    }
}
