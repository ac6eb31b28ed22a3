///usr/bin/env jbang "$0" "$@" ; exit $?
//SOURCES ../../../shared/node/*.java
//SOURCES parts/GalleryNode.java
//SOURCES messages/CounterMessages.java
//MAIN CounterNode

import java.time.Duration;

/** A timer rounds the sum off. */
final class CounterNode extends GalleryNode implements CounterMessages {
    private long sum;

    CounterNode() {
        on(Add.class, m -> {
            sum += m.delta();
            return new AddOk();
        });
        on(Read.class, m -> new ReadOk(sum));
        every(Duration.ofSeconds(1), () -> {
            sum = sum / 10 * 10; // blamed
        });
    }
}
