///usr/bin/env jbang "$0" "$@" ; exit $?
//JAVA 25+
//DEPS tools.jackson.core:jackson-databind:3.3.0
//SOURCES ../../../shared/node/*.java
//MAIN EchoNode

// run: 1
// caught for: malformed answer
// told: n0 sent a malformed reply to echo: echo is missing in \{.*"text"
// seeds: 1
// look-alike: challenges/1.java

import node.Node;
import node.Request;

/** The answer's field has the name that its author would have given it. A client looks for the one that it knows. */
final class EchoNode extends Node {
    record Echo(String echo) implements Request<EchoOk> {}

    record EchoOk(String text) {}

    EchoNode() {
        on(Echo.class, m -> new EchoOk(m.echo()));
    }

    void main() {
        serve();
    }
}
