///usr/bin/env jbang "$0" "$@" ; exit $?
//SOURCES ../../../shared/node/*.java
//SOURCES parts/SharesNode.java
//MAIN CounterNode

import node.Request;

/** Each node tells its own sum until that is acknowledged. The others keep the one that came last. */
final class CounterNode extends SharesNode {
    record Share(long sum) implements Request<ShareOk> {}

    record ShareOk() {}

    CounterNode() {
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
}
