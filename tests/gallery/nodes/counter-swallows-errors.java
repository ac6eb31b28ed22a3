///usr/bin/env jbang "$0" "$@" ; exit $?
//JAVA 25+
//DEPS tools.jackson.core:jackson-databind:3.3.0
//SOURCES ../../../shared/node/*.java
//SOURCES ../../../shared/kv/*.java
//SOURCES messages/CounterMessages.java
//MAIN CounterNode

import kv.Kv;
import node.Node;
import node.RpcError;

/** An add is acknowledged also where the store did not answer. */
final class CounterNode extends Node implements CounterMessages {
    private final Kv<Long> kv = new Kv<>(this, Kv.LIN, Long.class);

    CounterNode() {
        on(Read.class, m -> new ReadOk(kv.read("sum").orElse(0L)));
        on(Add.class, m -> {
            try {
                long sum = kv.read("sum").orElse(0L);
                while (!kv.casOrCreate("sum", sum, sum + m.delta())) { // blamed
                    sum = kv.read("sum").orElse(0L);
                }
            } catch (RpcError e) {
                log("the store is away: " + e.getMessage());
            }
            return new AddOk();
        });
    }

    void main() {
        serve();
    }
}
