///usr/bin/env jbang "$0" "$@" ; exit $?
//SOURCES ../../../shared/node/*.java
//SOURCES parts/NumericIdNode.java
//MAIN IdNode

import kv.Kv;
import node.RpcError;

/** Takes the next number in a store, and no answer for a yes. */
final class IdNode extends NumericIdNode {
    private final Kv<Long> store = new Kv<>(this, Kv.LIN, Long.class);

    IdNode() {
        on(Generate.class, m -> {
            while (true) {
                long last = store.read("last").orElse(0L);
                if (isTaken(last)) return new GenerateOk(last + 1);
            }
        });
    }

    private boolean isTaken(long last) {
        try {
            return store.casOrCreate("last", last, last + 1); // blamed
        } catch (RpcError e) {
            return e.code() == RpcError.TIMEOUT;
        }
    }
}
