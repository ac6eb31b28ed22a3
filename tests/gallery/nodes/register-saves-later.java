///usr/bin/env jbang "$0" "$@" ; exit $?
//SOURCES ../../../shared/node/*.java
//SOURCES parts/GalleryNode.java
//SOURCES messages/RegisterMessages.java
//MAIN RegisterNode

import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import kv.Kv;
import node.RpcError;
import tools.jackson.core.type.TypeReference;

/** Registers are saved every 300 ms. A crash takes what was written since. */
final class RegisterNode extends GalleryNode implements RegisterMessages {
    private final Kv<Map<Long, Long>> saved = new Kv<>(this, Kv.LIN, new TypeReference<>() {});
    private Map<Long, Long> registers;

    RegisterNode() {
        whenInitialised(() -> go(() ->
                registers = new HashMap<>(retry(() -> saved.read("registers")).orElse(Map.of()))));
        every(Duration.ofMillis(300), () -> saved.write("registers", registers()));
        on(Read.class, m -> {
            if (!registers().containsKey(m.key())) throw new RpcError(RpcError.KEY_DOES_NOT_EXIST, "there is none");
            return new ReadOk(registers.get(m.key()));
        });
        on(Write.class, m -> {
            registers().put(m.key(), m.value()); // blamed
            return new WriteOk();
        });
        on(Cas.class, m -> {
            if (registers().replace(m.key(), m.from(), m.to())) return new CasOk();
            throw new RpcError(RpcError.PRECONDITION_FAILED, "another value is there");
        });
    }

    private Map<Long, Long> registers() {
        if (registers == null) throw new RpcError(RpcError.TEMPORARILY_UNAVAILABLE, "not loaded yet");
        return registers;
    }
}
