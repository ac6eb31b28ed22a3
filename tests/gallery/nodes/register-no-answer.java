///usr/bin/env jbang "$0" "$@" ; exit $?
//SOURCES ../../../shared/node/*.java
//SOURCES parts/GalleryNode.java
//SOURCES messages/RegisterMessages.java
//MAIN RegisterNode

import kv.Kv;
import node.RpcError;

/** Takes a compare-and-set without an answer for one that was refused. */
final class RegisterNode extends GalleryNode implements RegisterMessages {
    private final Kv<Long> store = new Kv<>(this, Kv.LIN, Long.class);

    RegisterNode() {
        on(Read.class, m -> {
            var value = store.read("" + m.key());
            return new ReadOk(value.orElseThrow(() -> new RpcError(RpcError.KEY_DOES_NOT_EXIST, "there is none")));
        });
        on(Write.class, m -> {
            store.write("" + m.key(), m.value());
            return new WriteOk();
        });
        on(Cas.class, m -> {
            if (!isDone(m)) throw new RpcError(RpcError.PRECONDITION_FAILED, "another value is there");
            return new CasOk();
        });
    }

    private boolean isDone(Cas cas) {
        try {
            return store.cas("" + cas.key(), cas.from(), cas.to()); // blamed
        } catch (RpcError e) {
            return false;
        }
    }
}
