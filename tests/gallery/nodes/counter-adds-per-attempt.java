///usr/bin/env jbang "$0" "$@" ; exit $?
//JAVA 25+
//DEPS tools.jackson.core:jackson-databind:3.3.0
//SOURCES ../../../shared/node/*.java
//SOURCES ../../../shared/kv/*.java
//SOURCES messages/CounterMessages.java
//MAIN CounterNode

import kv.Kv;
import node.Node;

/** Each attempt to add the delta adds it once more than the attempt before. */
final class CounterNode extends Node implements CounterMessages {
    private final Kv<Long> kv = new Kv<>(this, Kv.LIN, Long.class);

    CounterNode() {
        on(Read.class, m -> new ReadOk(kv.read("sum").orElse(0L)));
        on(Add.class, m -> {
            long pending = 0;
            while (true) {
                long sum = kv.read("sum").orElse(0L);
                pending += m.delta();
                if (kv.casOrCreate("sum", sum, sum + pending)) return new AddOk(); // blamed
            }
        });
    }

    void main() {
        serve();
    }
}
