///usr/bin/env jbang "$0" "$@" ; exit $?
//JAVA 25+
//DEPS tools.jackson.core:jackson-databind:3.3.0
//SOURCES ../../../shared/node/*.java
//SOURCES ../../gallery/nodes/messages/RegisterMessages.java
//MAIN RegisterNode

import java.util.HashMap;
import java.util.Map;
import node.Node;
import node.Request;
import node.RpcError;

/** Asks the first node what a register has. Where there is nothing the answer is null, which no asker can read. */
final class RegisterNode extends Node implements RegisterMessages {
    record Get(long key) implements Request<GetOk> {}

    record GetOk(Long value) {}

    private final Map<Long, Long> registers = new HashMap<>();

    RegisterNode() {
        on(Get.class, m -> new GetOk(registers.get(m.key())));
        on(Read.class, m -> new ReadOk(get(m.key())));
        on(Write.class, m -> {
            log("there was " + get(m.key()));
            registers.put(m.key(), m.value());
            return new WriteOk();
        });
        on(Cas.class, m -> {
            if (get(m.key()) != m.from()) throw new RpcError(RpcError.PRECONDITION_FAILED, "another value is there");
            registers.put(m.key(), m.to());
            return new CasOk();
        });
    }

    private long get(long key) {
        return retry(() -> rpc(nodes().getFirst(), new Get(key))).value(); // blamed
    }

    void main() {
        serve();
    }
}
