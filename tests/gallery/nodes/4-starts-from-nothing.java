///usr/bin/env jbang "$0" "$@" ; exit $?
//SOURCES ../../../shared/node/*.java
//SOURCES parts/GalleryNode.java
//SOURCES messages/CounterMessages.java
//MAIN CounterNode

// run: 4 --faults crash
// caught for: wrong final read
// seeds: 5
// look-alike: challenges/4.java

import kv.Kv;

/** Each share is in a store before it is acknowledged. After a crash a node counts from nothing, and writes that over it. */
final class CounterNode extends GalleryNode implements CounterMessages {
    private final Kv<Long> shares = new Kv<>(this, Kv.LIN, Long.class);
    private long own;

    CounterNode() {
        on(Add.class, m -> {
            own += m.delta();
            shares.write(id(), own); // blamed
            return new AddOk();
        });
        on(Read.class, m -> {
            long sum = 0;
            for (var node : nodes()) sum += shares.read(node).orElse(0L);
            return new ReadOk(sum);
        });
    }
}
