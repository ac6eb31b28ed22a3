///usr/bin/env jbang "$0" "$@" ; exit $?
//JAVA 25+
//DEPS tools.jackson.core:jackson-databind:3.3.0
//SOURCES ../../../shared/node/*.java
//MAIN EchoNode

import node.Node;
import node.Request;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** Takes what is to be echoed for an object, which it is not. */
final class EchoNode extends Node {
    record Echo(JsonNode echo) implements Request<EchoOk> {}

    record EchoOk(JsonNode echo) {}

    EchoNode() {
        on(Echo.class, m -> new EchoOk((ObjectNode) m.echo())); // blamed
    }

    void main() {
        serve();
    }
}
