///usr/bin/env jbang "$0" "$@" ; exit $?
//JAVA 25+
//DEPS tools.jackson.core:jackson-databind:3.3.0
//SOURCES ../../../shared/node/*.java
//SOURCES ../../../shared/kv/*.java
//SOURCES messages/CounterMessages.java
//MAIN CounterNode

import java.time.Duration;
import java.util.Map;
import java.util.TreeMap;
import kv.Kv;
import node.Node;
import node.Notice;

/** Saves its sum in seq-kv and never reads it back: after a crash it begins at 0 again, and tells that. */
final class CounterNode extends Node implements CounterMessages {
    record Sum(long sum) implements Notice {}

    private final Kv<Long> kv = new Kv<>(this, Kv.SEQ, Long.class);
    private final Map<String, Long> sums = new TreeMap<>(); // by peer
    private long own;

    CounterNode() {
        on(Add.class, m -> {
            own += m.delta();
            retry(() -> {
                kv.write(id(), own);
                return true;
            });
            return new AddOk();
        });
        on(
                Read.class,
                m -> new ReadOk(
                        own + sums.values().stream().mapToLong(Long::longValue).sum()));
        on(Sum.class, (m, from) -> {
            sums.merge(from, m.sum(), Math::max);
        });
        every(Duration.ofMillis(500), () -> peers().forEach(peer -> send(peer, new Sum(own))));
    }

    void main() {
        serve();
    }
}
