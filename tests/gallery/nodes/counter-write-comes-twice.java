///usr/bin/env jbang "$0" "$@" ; exit $?
//SOURCES ../../../shared/node/*.java
//SOURCES parts/GalleryNode.java
//SOURCES messages/CounterMessages.java
//MAIN CounterNode

import kv.Kv;

/** Writes its sum under its own name in a store. A write that comes twice undoes what came in between. */
final class CounterNode extends GalleryNode implements CounterMessages {
    private final Kv<Long> store = new Kv<>(this, Kv.LIN, Long.class);

    CounterNode() {
        on(Add.class, m -> {
            store.write(id(), store.read(id()).orElse(0L) + m.delta());
            return new AddOk();
        });
        on(
                Read.class,
                m -> new ReadOk(nodes().stream()
                        .mapToLong(node -> store.read(node).orElse(0L))
                        .sum()));
    }
}
