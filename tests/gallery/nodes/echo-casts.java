///usr/bin/env jbang "$0" "$@" ; exit $?
//SOURCES ../../../shared/node/*.java
//SOURCES parts/GalleryNode.java
//MAIN EchoNode

import node.Request;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** Takes what is to be echoed for an object, which it is not. */
final class EchoNode extends GalleryNode {
    record Echo(JsonNode echo) implements Request<EchoOk> {}

    record EchoOk(JsonNode echo) {}

    EchoNode() {
        on(Echo.class, m -> new EchoOk((ObjectNode) m.echo())); // blamed
    }
}
