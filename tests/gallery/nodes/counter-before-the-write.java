///usr/bin/env jbang "$0" "$@" ; exit $?
//SOURCES ../../../shared/node/*.java
//SOURCES parts/GalleryNode.java
//SOURCES messages/CounterMessages.java
//MAIN CounterNode

import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import kv.Kv;
import node.Notice;

/** Each node's share is under its own key in seq-kv, and nodes tell each other. */
final class CounterNode extends GalleryNode implements CounterMessages {
    record Share(long sum) implements Notice {}

    private final Kv<Long> kv = new Kv<>(this, Kv.SEQ, Long.class);
    private final Map<String, Long> sums = new HashMap<>();
    private long own;

    CounterNode() {
        on(Add.class, m -> {
            if (m.delta() != 0) retry(() -> store(m.delta()));
            return new AddOk();
        });
        on(
                Read.class,
                m -> new ReadOk(
                        own + sums.values().stream().mapToLong(Long::longValue).sum()));
        on(Share.class, (m, from) -> {
            sums.merge(from, m.sum(), Math::max);
        });
        every(Duration.ofMillis(500), () -> peers().forEach(peer -> send(peer, new Share(own))));
    }

    private boolean store(long delta) {
        own += delta;
        kv.write(id(), own);
        return true;
    }
}
