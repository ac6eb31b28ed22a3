///usr/bin/env jbang "$0" "$@" ; exit $?
//SOURCES ../../../shared/node/*.java
//SOURCES parts/SharesNode.java
//MAIN CounterNode

import java.time.Duration;
import node.Notice;
import node.Request;

/** Each node tells its share to all others but the last. The pings have no handler, and no part in that. */
final class CounterNode extends SharesNode {
    record Ping() implements Request<PingOk> {}

    record PingOk() {}

    record Share(long sum) implements Notice {}

    CounterNode() {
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
}
