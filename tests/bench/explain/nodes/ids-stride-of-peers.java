///usr/bin/env jbang "$0" "$@" ; exit $?
//JAVA 25+
//DEPS tools.jackson.core:jackson-databind:3.3.0
//SOURCES ../../../../shared/node/*.java
//MAIN IdNode

import node.Node;
import node.Request;

/** Each node takes every n-th number, but n leaves out the node itself. */
final class IdNode extends Node {
    record Generate() implements Request<GenerateOk> {}

    record GenerateOk(long id) {}

    private long count;

    IdNode() {
        on(Generate.class, _ -> generate());
    }

    private GenerateOk generate() {
        long id = nodes().indexOf(id()) + count * peers().size();
        count++;
        return new GenerateOk(id);
    }

    void main() {
        serve();
    }
}
