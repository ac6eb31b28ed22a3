///usr/bin/env jbang "$0" "$@" ; exit $?
//SOURCES ../../../shared/node/*.java
//SOURCES parts/NumericIdNode.java
//MAIN IdNode

import kv.Kv;

/** Counts in lww-kv, which may show what was there before the last write. */
final class IdNode extends NumericIdNode {
    private final Kv<Long> store = new Kv<>(this, Kv.LWW, Long.class);

    IdNode() {
        on(Generate.class, m -> {
            long next = store.read("last").orElse(0L) + 1;
            store.write("last", next); // blamed
            return new GenerateOk(next);
        });
    }
}
