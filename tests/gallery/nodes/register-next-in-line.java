///usr/bin/env jbang "$0" "$@" ; exit $?
//SOURCES ../../../shared/node/*.java
//SOURCES parts/GalleryNode.java
//SOURCES messages/RegisterMessages.java
//MAIN RegisterNode

import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Function;
import node.Request;
import node.RpcError;

/** Where the first node does not answer the next one is asked, which has registers of its own. */
final class RegisterNode extends GalleryNode implements RegisterMessages {
    private final Map<Long, Long> registers = new HashMap<>();

    RegisterNode() {
        onFirst(Read.class, m -> {
            if (!registers.containsKey(m.key())) throw new RpcError(RpcError.KEY_DOES_NOT_EXIST, "there is none");
            return new ReadOk(registers.get(m.key()));
        });
        onFirst(Write.class, m -> {
            registers.put(m.key(), m.value()); // blamed
            return new WriteOk();
        });
        onFirst(Cas.class, m -> {
            if (registers.replace(m.key(), m.from(), m.to())) return new CasOk();
            throw new RpcError(RpcError.PRECONDITION_FAILED, "another value is there");
        });
    }

    private <M extends Record & Request<R>, R extends Record> void onFirst(Class<M> type, Function<M, R> body) {
        on(type, (m, from) -> nodes().contains(from) ? body.apply(m) : firstAnswer(m));
    }

    private <M extends Record & Request<R>, R extends Record> R firstAnswer(M request) {
        for (var node : nodes()) {
            try {
                return rpc(node, request, Duration.ofMillis(300));
            } catch (RpcError e) {
                if (e.code() != RpcError.TIMEOUT) throw e;
            }
        }
        throw new RpcError(RpcError.TIMEOUT, "nobody answers");
    }
}
