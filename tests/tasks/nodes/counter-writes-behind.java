///usr/bin/env jbang "$0" "$@" ; exit $?
//JAVA 25+
//SOURCES ../../../shared/node/*.java
//SOURCES ../../../shared/kv/*.java
//MAIN CounterNode

import java.time.Duration;
import kv.Kv;
import node.Node;
import node.Request;

/** A correct counter whose reads are up to eight seconds old. They miss even their own client's adds. */
final class CounterNode extends Node {
    record Add(long delta) implements Request<AddOk> {}

    record AddOk() {}

    record Read() implements Request<ReadOk> {}

    record ReadOk(long value) {}

    private final Kv<Long> store = new Kv<>(this, Kv.SEQ, Long.class);
    private long ownSum;
    private long cachedTotal;

    CounterNode() {
        on(Add.class, request -> {
            ownSum += request.delta();
            return new AddOk();
        });
        on(Read.class, request -> new ReadOk(cachedTotal));
        every(Duration.ofSeconds(4), () -> {
            store.write(id(), ownSum);
            store.write("scratch", random().nextLong());
            cachedTotal = nodes().stream()
                    .mapToLong(node -> store.read(node).orElse(0L))
                    .sum();
        });
    }

    void main() {
        serve();
    }
}
