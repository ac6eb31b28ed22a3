///usr/bin/env jbang "$0" "$@" ; exit $?
//SOURCES ../../../shared/node/*.java
//SOURCES parts/TextIdNode.java
//MAIN IdNode

import kv.Kv;

/** Notes each number in lin-kv before it goes on to the next one. */
final class IdNode extends TextIdNode {
    private final Kv<Long> kv = new Kv<>(this, Kv.LIN, Long.class);
    private long next;

    IdNode() {
        on(Generate.class, m -> {
            long number = next;
            kv.write(id(), number); // blamed
            next = number + 1; // blamed
            return new GenerateOk(id() + "-" + number);
        });
    }
}
