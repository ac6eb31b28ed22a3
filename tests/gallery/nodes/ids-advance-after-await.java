///usr/bin/env jbang "$0" "$@" ; exit $?
//JAVA 25+
//DEPS tools.jackson.core:jackson-databind:3.3.0
//SOURCES ../../../shared/node/*.java
//SOURCES ../../../shared/kv/*.java
//MAIN IdNode

import kv.Kv;
import node.Node;
import node.Request;

/** Notes each number in lin-kv before it goes on to the next one. */
final class IdNode extends Node {
    record Generate() implements Request<GenerateOk> {}

    record GenerateOk(String id) {}

    private final Kv<Long> kv = new Kv<>(this, Kv.LIN, Long.class);
    private long next;

    IdNode() {
        on(Generate.class, m -> {
            long number = next;
            kv.write(id(), number); // blamed
            next = number + 1; // blamed
            return new GenerateOk(id() + "-" + number);
        });
    }

    void main() {
        serve();
    }
}
