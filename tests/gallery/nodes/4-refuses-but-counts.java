///usr/bin/env jbang "$0" "$@" ; exit $?
//SOURCES ../../../shared/node/*.java
//SOURCES parts/SharesNode.java
//MAIN CounterNode

// run: 4
// caught for: aborted add
// seeds: 5
// look-alike: challenges/4.java

import node.Request;
import node.RpcError;

/**
 * An add is refused, by an error that says that it did not happen, where a peer cannot be reached. It stays in the node's own
 * share, and the next one tells everybody. For Maelstrom a refused add may have happened.
 */
final class CounterNode extends SharesNode {
    record Learn(long share) implements Request<LearnOk> {}

    record LearnOk() {}

    CounterNode() {
        on(Add.class, m -> {
            shares.merge(id(), m.delta(), Long::sum); // blamed
            for (var peer : peers()) tell(peer);
            return new AddOk();
        });
        on(Learn.class, (m, from) -> {
            shares.merge(from, m.share(), Math::max);
            return new LearnOk();
        });
    }

    private void tell(String peer) {
        try {
            rpc(peer, new Learn(shares.get(id())));
        } catch (RpcError e) {
            throw new RpcError(RpcError.TEMPORARILY_UNAVAILABLE, peer + " cannot be reached");
        }
    }
}
