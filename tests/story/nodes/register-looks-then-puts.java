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

/** Asks the first node what a register has, and then tells it what to put there: others may do so at the same time. */
final class RegisterNode extends Node implements RegisterMessages {
    record Get(long key) implements Request<GetOk> {}

    record GetOk(long value) {}

    record Put(long key, long value) implements Request<PutOk> {}

    record PutOk() {}

    private final Map<Long, Long> registers = new HashMap<>();

    RegisterNode() {
        on(Get.class, m -> {
            if (!registers.containsKey(m.key())) throw new RpcError(RpcError.KEY_DOES_NOT_EXIST, "there is none");
            return new GetOk(registers.get(m.key()));
        });
        on(Put.class, m -> {
            registers.put(m.key(), m.value());
            return new PutOk();
        });
        on(Read.class, m -> new ReadOk(get(m.key())));
        on(Write.class, m -> {
            put(m.key(), m.value());
            return new WriteOk();
        });
        on(Cas.class, m -> {
            if (get(m.key()) != m.from()) throw new RpcError(RpcError.PRECONDITION_FAILED, "another value is there");
            put(m.key(), m.to());
            return new CasOk();
        });
    }

    private long get(long key) {
        return rpc(nodes().getFirst(), new Get(key)).value(); // blamed
    }

    private void put(long key, long value) {
        rpc(nodes().getFirst(), new Put(key, value));
    }

    void main() {
        serve();
    }
}
