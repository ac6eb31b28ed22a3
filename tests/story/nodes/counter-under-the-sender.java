///usr/bin/env jbang "$0" "$@" ; exit $?
//JAVA 25+
//DEPS tools.jackson.core:jackson-databind:3.3.0
//SOURCES ../../../shared/node/*.java
//SOURCES ../../gallery/nodes/messages/CounterMessages.java
//MAIN CounterNode

import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import node.Node;
import node.Notice;

/** Nodes pass on all shares that they know. Each is put under the name of who told it, not of whose it is. */
final class CounterNode extends Node implements CounterMessages {
    record Shares(Map<String, Long> shares) implements Notice {}

    private final Map<String, Long> shares = new HashMap<>();

    CounterNode() {
        on(
                Read.class,
                m -> new ReadOk(
                        shares.values().stream().mapToLong(share -> share).sum()));
        on(Add.class, m -> {
            shares.merge(id(), m.delta(), Long::sum); // blamed
            return new AddOk();
        });
        on(
                Shares.class,
                (m, from) -> m.shares().values().forEach(share -> shares.merge(from, share, Math::max))); // blamed
        every(Duration.ofMillis(500), () -> peers().forEach(peer -> send(peer, new Shares(shares))));
    }

    void main() {
        serve();
    }
}
