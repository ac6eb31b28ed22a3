///usr/bin/env jbang "$0" "$@" ; exit $?
//JAVA 25+
//DEPS tools.jackson.core:jackson-databind:3.3.0
//SOURCES ../../../shared/node/*.java
//MAIN IdNode

import java.time.Duration;
import node.Node;
import node.Request;

/** Counts anew every second. */
final class IdNode extends Node {
    record Generate() implements Request<GenerateOk> {}

    record GenerateOk(String id) {}

    private int count;

    IdNode() {
        on(Generate.class, m -> new GenerateOk(id() + "-" + count++));
        every(Duration.ofSeconds(1), () -> count = 0);
    }

    void main() {
        serve();
    }
}
