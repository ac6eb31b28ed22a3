///usr/bin/env jbang "$0" "$@" ; exit $?
//SOURCES ../../../shared/node/*.java
//SOURCES parts/SharesNode.java
//MAIN CounterNode

// run: 4
// caught for: wrong final read
// caught for: impossible read
// seeds: 5
// look-alike: challenges/4.java

import java.time.Duration;
import java.util.Map;
import node.Notice;

/** A share for each node, gossiped, as a G-counter has it; but merged by sum: what is told twice counts twice. */
final class CounterNode extends SharesNode {
    record Gossip(Map<String, Long> shares) implements Notice {}

    CounterNode() {
        on(Add.class, m -> {
            shares.merge(id(), m.delta(), Long::sum);
            return new AddOk();
        });
        on(Gossip.class, m -> m.shares().forEach((node, share) -> shares.merge(node, share, Long::sum)));
        every(Duration.ofSeconds(5), () -> {
            for (var peer : peers()) send(peer, new Gossip(Map.copyOf(shares)));
        });
    }
}
