///usr/bin/env jbang "$0" "$@" ; exit $?
//SOURCES ../../../shared/node/*.java
//SOURCES parts/SeenValuesNode.java
//MAIN BroadcastNode

import java.time.Duration;

/** A message is acknowledged when it comes, and kept 300 ms later. */
final class BroadcastNode extends SeenValuesNode {
    BroadcastNode() {
        on(Broadcast.class, m -> {
            after(Duration.ofMillis(300), () -> seen.add(m.message())); // blamed
            return new BroadcastOk();
        });
    }
}
