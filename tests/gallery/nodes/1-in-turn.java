///usr/bin/env jbang "$0" "$@" ; exit $?
//JAVA 25+
//SOURCES ../../../shared/node/*.java
//MAIN EchoNode

import java.time.Duration;
import node.Loop;
import node.Node;
import node.Request;

/** Right, and slow where much is asked: it takes a request when the one before has been answered, and thinks about each. */
final class EchoNode extends Node {
    record Echo(String echo) implements Request<EchoOk> {}

    record EchoOk(String echo) {}

    private String current;
    private Loop.Await<Void> last;

    EchoNode() {
        on(Echo.class, m -> {
            var before = last;
            Loop.Await<Void> done = promise();
            last = done;
            if (before != null) before.get();
            current = m.echo();
            sleep(Duration.ofMillis(10)); // think about it
            done.complete(null);
            return new EchoOk(current);
        });
    }

    void main() {
        serve();
    }
}
