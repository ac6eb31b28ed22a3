///usr/bin/env jbang "$0" "$@" ; exit $?
//SOURCES ../../../shared/node/*.java
//SOURCES parts/GalleryNode.java
//SOURCES messages/RegisterMessages.java
//MAIN RegisterNode

import java.util.HashMap;
import java.util.Map;
import node.Request;
import node.RpcError;

/** Counts writes, and tells all others before it answers. Two writes of one number are each the last somewhere. */
final class RegisterNode extends GalleryNode implements RegisterMessages {
    record Put(long key, long value, long time) implements Request<PutOk> {}

    record PutOk() {}

    private final Map<Long, Put> registers = new HashMap<>();
    private long time;

    RegisterNode() {
        on(Read.class, m -> new ReadOk(registerOf(m.key()).value()));
        on(Write.class, m -> {
            write(m.key(), m.value());
            return new WriteOk();
        });
        on(Cas.class, m -> {
            if (registerOf(m.key()).value() != m.from())
                throw new RpcError(RpcError.PRECONDITION_FAILED, "another value");
            write(m.key(), m.to());
            return new CasOk();
        });
        on(Put.class, m -> {
            keep(m);
            return new PutOk();
        });
    }

    private void write(long key, long value) {
        var put = new Put(key, value, time + 1);
        keep(put);
        peers().forEach(peer -> retry(() -> rpc(peer, put)));
    }

    private void keep(Put put) {
        time = Math.max(time, put.time());
        registers.merge(put.key(), put, (old, now) -> now.time() > old.time() ? now : old);
    }

    private Put registerOf(long key) {
        if (!registers.containsKey(key)) throw new RpcError(RpcError.KEY_DOES_NOT_EXIST, "no such key");
        return registers.get(key);
    }
}
