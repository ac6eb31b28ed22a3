///usr/bin/env jbang "$0" "$@" ; exit $?
//JAVA 25+
//DEPS tools.jackson.core:jackson-databind:3.3.0
//SOURCES ../../../shared/node/*.java
//SOURCES messages/CounterMessages.java
//MAIN CounterNode

import java.util.HashMap;
import java.util.Map;
import node.Node;
import node.Request;

/** Each node tells its own sum until that is acknowledged. The others keep the one that came last. */
final class CounterNode extends Node implements CounterMessages {
    record Share(long sum) implements Request<ShareOk> {}

    record ShareOk() {}

    private final Map<String, Long> shares = new HashMap<>();

    CounterNode() {
        on(Read.class, m -> new ReadOk(shares.values().stream().reduce(0L, Long::sum)));
        on(Add.class, m -> {
            var share = new Share(shares.merge(id(), m.delta(), Long::sum));
            for (var peer : peers()) go(() -> retry(() -> rpc(peer, share)));
            return new AddOk();
        });
        on(Share.class, (m, from) -> {
            shares.put(from, m.sum()); // blamed
            return new ShareOk();
        });
    }

    void main() {
        serve();
    }
}
