///usr/bin/env jbang "$0" "$@" ; exit $?
//JAVA 25+
//DEPS tools.jackson.core:jackson-databind:3.3.0
//SOURCES ../../../shared/node/*.java
//SOURCES ../../../shared/kv/*.java
//MAIN IdNode

import kv.Kv;
import node.Node;
import node.Request;

/** Counts in lww-kv, which may show what was there before the last write. */
final class IdNode extends Node {
    record Generate() implements Request<GenerateOk> {}

    record GenerateOk(long id) {}

    private final Kv<Long> store = new Kv<>(this, Kv.LWW, Long.class);

    IdNode() {
        on(Generate.class, m -> {
            long next = store.read("last").orElse(0L) + 1;
            store.write("last", next); // blamed
            return new GenerateOk(next);
        });
    }

    void main() {
        serve();
    }
}
