///usr/bin/env jbang "$0" "$@" ; exit $?
//JAVA 25+
//DEPS tools.jackson.core:jackson-databind:3.3.0
//SOURCES ../../../shared/node/*.java
//SOURCES ../../../shared/kv/*.java
//SOURCES messages/CounterMessages.java
//MAIN CounterNode

import java.time.Duration;
import kv.Kv;
import node.Node;

/** Expects 0 instead of what it has read: the first add succeeds, and all others try for ever. */
final class CounterNode extends Node implements CounterMessages {
    private final Kv<Long> store = new Kv<>(this, Kv.LIN, Long.class);

    CounterNode() {
        on(Read.class, m -> new ReadOk(store.read("sum").orElse(0L)));
        on(Add.class, m -> {
            while (true) {
                long sum = store.read("sum").orElse(0L);
                sleep(Duration.ofMillis(300));
                if (store.casOrCreate("sum", 0L, sum + m.delta())) return new AddOk(); // blamed
            }
        });
    }

    void main() {
        serve();
    }
}
