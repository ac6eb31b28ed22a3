///usr/bin/env jbang "$0" "$@" ; exit $?
//SOURCES ../../../shared/node/*.java
//SOURCES parts/GalleryNode.java
//SOURCES messages/CounterMessages.java
//MAIN CounterNode

import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import node.Notice;

/** Each node passes on all sums that it knows, and the others take their own among them for another's. */
final class CounterNode extends GalleryNode implements CounterMessages {
    record Sums(Map<String, Long> byNode) implements Notice {}

    private final Map<String, Long> others = new HashMap<>();
    private long own;

    CounterNode() {
        on(Add.class, m -> {
            own += m.delta(); // blamed
            return new AddOk();
        });
        on(
                Read.class,
                m -> new ReadOk(
                        own + others.values().stream().mapToLong(sum -> sum).sum()));
        on(Sums.class, m -> {
            m.byNode().forEach((node, sum) -> others.merge(node, sum, Math::max)); // blamed
        });
        every(Duration.ofSeconds(1), () -> {
            var all = new HashMap<>(others);
            all.put(id(), own);
            for (var peer : peers()) send(peer, new Sums(all));
        });
    }
}
