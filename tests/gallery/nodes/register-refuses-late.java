///usr/bin/env jbang "$0" "$@" ; exit $?
//SOURCES ../../../shared/node/*.java
//SOURCES parts/GalleryNode.java
//SOURCES messages/RegisterMessages.java
//MAIN RegisterNode

import java.util.HashMap;
import java.util.Map;
import node.RpcError;

/** A compare-and-set that finds another value puts its own there all the same, and then refuses. */
final class RegisterNode extends GalleryNode implements RegisterMessages {
    private final Map<Long, Long> registers = new HashMap<>();

    RegisterNode() {
        on(Read.class, m -> {
            if (!registers.containsKey(m.key())) throw new RpcError(RpcError.KEY_DOES_NOT_EXIST, "there is none");
            return new ReadOk(registers.get(m.key()));
        });
        on(Write.class, m -> {
            registers.put(m.key(), m.value());
            return new WriteOk();
        });
        on(Cas.class, m -> {
            if (!registers.containsKey(m.key())) throw new RpcError(RpcError.KEY_DOES_NOT_EXIST, "there is none");
            long before = registers.put(m.key(), m.to()); // blamed
            if (before != m.from()) throw new RpcError(RpcError.PRECONDITION_FAILED, "it was " + before);
            return new CasOk();
        });
    }
}
