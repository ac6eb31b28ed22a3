///usr/bin/env jbang "$0" "$@" ; exit $?
//JAVA 25+
//SOURCES ../../../shared/node/*.java
//MAIN EchoNode

// run: 1 --concurrency 4 --rate 50
// caught for: mismatch
// told: sent "Please echo \d+" but received "Please echo \d+"
// seeds: 10
// look-alike: tests/gallery/nodes/1-in-turn.java

import java.time.Duration;
import node.Node;
import node.Request;

/** The request at hand is kept in a field. While its handler waits, the next request takes its place. */
final class EchoNode extends Node {
    record Echo(String echo) implements Request<EchoOk> {}

    record EchoOk(String echo) {}

    private String current;

    EchoNode() {
        on(Echo.class, m -> {
            current = m.echo(); // blamed
            sleep(Duration.ofMillis(10)); // blamed
            return new EchoOk(current);
        });
    }

    void main() {
        serve();
    }
}
