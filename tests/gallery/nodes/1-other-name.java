///usr/bin/env jbang "$0" "$@" ; exit $?
//SOURCES ../../../shared/node/*.java
//SOURCES parts/GalleryNode.java
//MAIN EchoNode

// run: 1
// caught for: malformed answer
// told: n0 sent a malformed reply to echo: echo is missing in \{.*"text"
// seeds: 1
// look-alike: challenges/1.java

import node.Request;

/** The answer's field has the name that its author would have given it. A client looks for the one that it knows. */
final class EchoNode extends GalleryNode {
    record Echo(String echo) implements Request<EchoOk> {}

    record EchoOk(String text) {}

    EchoNode() {
        on(Echo.class, m -> new EchoOk(m.echo()));
    }
}
