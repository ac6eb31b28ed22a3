///usr/bin/env jbang "$0" "$@" ; exit $?
//SOURCES ../../../shared/node/*.java
//SOURCES parts/GalleryNode.java
//SOURCES messages/CounterMessages.java
//MAIN CounterNode

import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import node.Notice;

/** Each node numbers what it tells, and the others take only the number after the last they had. */
final class CounterNode extends GalleryNode implements CounterMessages {
    record Total(long sum, int version) implements Notice {}

    private final Map<String, Total> others = new HashMap<>();
    private long own;
    private int version;

    CounterNode() {
        on(Add.class, m -> {
            own += m.delta();
            return new AddOk();
        });
        on(
                Read.class,
                m -> new ReadOk(
                        own + others.values().stream().mapToLong(Total::sum).sum()));
        on(Total.class, (m, from) -> {
            var last = others.getOrDefault(from, new Total(0, 0));
            if (m.version() == last.version() + 1) others.put(from, m); // blamed
        });
        every(Duration.ofMillis(500), () -> {
            version++;
            for (var peer : peers()) send(peer, new Total(own, version));
        });
    }
}
