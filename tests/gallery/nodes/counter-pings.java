///usr/bin/env jbang "$0" "$@" ; exit $?
//JAVA 25+
//DEPS tools.jackson.core:jackson-databind:3.3.0
//SOURCES ../../../shared/node/*.java
//SOURCES messages/CounterMessages.java
//MAIN CounterNode

import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import node.Node;
import node.Notice;
import node.Request;

/** Each node tells its share to all others but the last. The pings have no handler, and no part in that. */
final class CounterNode extends Node implements CounterMessages {
    record Ping() implements Request<PingOk> {}

    record PingOk() {}

    record Share(long sum) implements Notice {}

    private final Map<String, Long> shares = new HashMap<>();

    CounterNode() {
        on(
                Read.class,
                m -> new ReadOk(
                        shares.values().stream().mapToLong(share -> share).sum()));
        on(Add.class, m -> {
            shares.merge(id(), m.delta(), Long::sum);
            return new AddOk();
        });
        on(Share.class, (m, from) -> shares.put(from, m.sum()));
        every(Duration.ofMillis(700), () -> peers().forEach(peer -> go(() -> rpc(peer, new Ping()))));
        every(Duration.ofMillis(500), () -> {
            for (int i = 0; i < peers().size() - 1; i++) send(peers().get(i), new Share(shares.getOrDefault(id(), 0L)));
        });
    }

    void main() {
        serve();
    }
}
