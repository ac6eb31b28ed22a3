///usr/bin/env jbang "$0" "$@" ; exit $?
//SOURCES ../../../shared/node/*.java
//SOURCES parts/GalleryNode.java
//SOURCES messages/CounterMessages.java
//MAIN CounterNode

import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import node.Notice;

/** A vector of counts, a place a node. Nodes send each other their vectors, and take the greater count at each place. */
final class CounterNode extends GalleryNode implements CounterMessages {
    record Vector(List<Long> counts) implements Notice {}

    private static final Duration PERIOD = Duration.ofMillis(400);

    private long[] counts; // this node's and its peers'

    CounterNode() {
        whenInitialised(() -> counts = new long[1 + peers().size()]);
        on(Add.class, m -> {
            counts[0] += m.delta();
            return new AddOk();
        });
        on(Read.class, m -> new ReadOk(Arrays.stream(counts).sum()));
        on(Vector.class, m -> {
            for (int i = 0; i < counts.length; i++)
                counts[i] = Math.max(counts[i], m.counts().get(i));
        });
        every(PERIOD, () -> {
            var vector = new Vector(Arrays.stream(counts).boxed().toList());
            peers().forEach(peer -> send(peer, vector));
        });
    }
}
