///usr/bin/env jbang "$0" "$@" ; exit $?
//SOURCES ../../../shared/node/*.java
//SOURCES parts/GalleryNode.java
//SOURCES messages/CounterMessages.java
//MAIN CounterNode

import java.time.Duration;
import kv.Kv;

/** Each node has a slot in lin-kv, with its total. */
final class CounterNode extends GalleryNode implements CounterMessages {
    private final Kv<Long> kv = new Kv<>(this, Kv.LIN, Long.class);
    private long total;
    private long written;

    CounterNode() {
        on(Add.class, m -> {
            total += m.delta();
            return new AddOk();
        });
        on(Read.class, m -> {
            long sum = 0;
            for (int slot = -1; slot < nodes().size(); slot++)
                sum += kv.read("slot" + slot).orElse(0L);
            return new ReadOk(sum);
        });
        every(Duration.ofMillis(200), () -> {
            long now = total;
            if (now == written) return;
            kv.write("slot" + peers().indexOf(id()), now);
            written = now;
        });
    }
}
