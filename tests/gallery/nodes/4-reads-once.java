///usr/bin/env jbang "$0" "$@" ; exit $?
//SOURCES ../../../shared/node/*.java
//SOURCES parts/GalleryNode.java
//SOURCES messages/CounterMessages.java
//MAIN CounterNode

// run: 4 --time-limit 5
// caught for: wrong final read
// seeds: 5
// look-alike: challenges/4.java

import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import kv.Kv;

/** Each node writes its share to a store, and reads the others' once: what it has read it takes to be so for ever. */
final class CounterNode extends GalleryNode implements CounterMessages {
    private final Kv<Long> shares = new Kv<>(this, Kv.SEQ, Long.class);
    private final Map<String, Long> known = new HashMap<>();
    private long own;

    CounterNode() {
        on(Add.class, m -> {
            own += m.delta();
            return new AddOk();
        });
        every(Duration.ofMillis(500), () -> shares.write(id(), own)); // blamed
        on(Read.class, m -> {
            long sum = own;
            for (var peer : peers()) {
                if (!known.containsKey(peer)) shares.read(peer).ifPresent(share -> known.put(peer, share)); // blamed
                sum += known.getOrDefault(peer, 0L);
            }
            return new ReadOk(sum);
        });
    }
}
