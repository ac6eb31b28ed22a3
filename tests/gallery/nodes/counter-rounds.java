///usr/bin/env jbang "$0" "$@" ; exit $?
//JAVA 25+
//DEPS tools.jackson.core:jackson-databind:3.3.0
//SOURCES ../../../shared/node/*.java
//SOURCES messages/CounterMessages.java
//MAIN CounterNode

import java.time.Duration;
import node.Node;

/** A timer rounds the sum off. */
final class CounterNode extends Node implements CounterMessages {
    private long sum;

    CounterNode() {
        on(Add.class, m -> {
            sum += m.delta();
            return new AddOk();
        });
        on(Read.class, m -> new ReadOk(sum));
        every(Duration.ofSeconds(1), () -> {
            sum = sum / 10 * 10; // blamed
        });
    }

    void main() {
        serve();
    }
}
