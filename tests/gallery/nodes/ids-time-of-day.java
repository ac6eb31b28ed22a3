///usr/bin/env jbang "$0" "$@" ; exit $?
//JAVA 25+
//DEPS tools.jackson.core:jackson-databind:3.3.0
//SOURCES ../../../shared/node/*.java
//SOURCES ../../../shared/kv/*.java
//MAIN UniqueIdsNode

import kv.Kv;
import node.Node;
import node.Request;

/**
 * Milliseconds, node, and a counter that begins again in each millisecond; a clock that is set back brings the same
 * milliseconds a second time. What is right: each id is counted in a store too, for whoever wants to know.
 */
final class UniqueIdsNode extends Node {
    record Generate() implements Request<GenerateOk> {}

    record GenerateOk(String id) {}

    private final Kv<Long> made = new Kv<>(this, Kv.SEQ, Long.class);
    private long lastMillis;
    private long count;
    private long total;

    UniqueIdsNode() {
        on(Generate.class, m -> {
            long millis = now().toEpochMilli();
            count = millis == lastMillis ? count + 1 : 0;
            lastMillis = millis;
            var id = millis + "-" + id() + "-" + count;
            made.write(id(), ++total);
            return new GenerateOk(id);
        });
    }

    void main() {
        serve();
    }
}
