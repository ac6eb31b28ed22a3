///usr/bin/env jbang "$0" "$@" ; exit $?
//JAVA 25+
//DEPS tools.jackson.core:jackson-databind:3.3.0
//SOURCES ../../../shared/node/*.java
//SOURCES ../../../shared/kv/*.java
//MAIN IdNode

import kv.Kv;
import node.Node;
import node.Request;
import node.RpcError;

/** Takes the next number in a store, and no answer for a yes. */
final class IdNode extends Node {
    record Generate() implements Request<GenerateOk> {}

    record GenerateOk(long id) {}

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

    void main() {
        serve();
    }
}
