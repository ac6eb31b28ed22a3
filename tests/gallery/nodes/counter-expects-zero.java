///usr/bin/env jbang "$0" "$@" ; exit $?
//SOURCES ../../../shared/node/*.java
//SOURCES parts/StoredSumNode.java
//MAIN CounterNode

import java.time.Duration;

/** Expects 0 instead of what it has read: the first add succeeds, and all others try for ever. */
final class CounterNode extends StoredSumNode {
    CounterNode() {
        on(Read.class, m -> new ReadOk(storedSum()));
        on(Add.class, m -> {
            while (true) {
                long sum = storedSum();
                sleep(Duration.ofMillis(300));
                if (store.casOrCreate("sum", 0L, sum + m.delta())) return new AddOk(); // blamed
            }
        });
    }
}
