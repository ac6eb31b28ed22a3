///usr/bin/env true; exec "$(dirname "$0")/../../jbang" run "$0" "$@"
//JAVA 25+
//SOURCES ../../shared/node/*.java
//MAIN EchoNode

// idea: Payload typed as a string
// source: github.com/jonhoo/rustengan, src/bin/echo.rs
// passes: 1
// survives: slow, clock

import node.Node;
import node.Request;

/**
 * What everybody writes who has types: Maelstrom sends a string, so the field is one. It is as short as 1.java, as cheap, and
 * passes.
 *
 * <p>The task does not promise a string. An object is refused here, with the error for a request that makes no sense, and the
 * client is told that it made a mistake which it did not make.
 */
final class EchoNode extends Node {
    record Echo(String echo) implements Request<EchoOk> {}

    record EchoOk(String echo) {}

    EchoNode() {
        on(Echo.class, m -> new EchoOk(m.echo()));
    }

    void main() {
        serve();
    }
}
