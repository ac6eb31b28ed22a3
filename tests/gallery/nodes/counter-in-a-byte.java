///usr/bin/env jbang "$0" "$@" ; exit $?
//JAVA 25+
//DEPS tools.jackson.core:jackson-databind:3.3.0
//SOURCES ../../../shared/node/*.java
//SOURCES messages/CounterMessages.java
//MAIN CounterNode

import node.Node;

/** After 127 comes -128. */
final class CounterNode extends Node implements CounterMessages {
    private byte sum;

    CounterNode() {
        on(Add.class, m -> {
            sum += (byte) m.delta();
            return new AddOk();
        });
        on(Read.class, m -> new ReadOk(sum));
    }

    void main() {
        serve();
    }
}
