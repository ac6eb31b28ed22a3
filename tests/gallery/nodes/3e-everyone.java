///usr/bin/env jbang "$0" "$@" ; exit $?
//SOURCES ../../../shared/node/*.java
//SOURCES parts/AcknowledgingNode.java
//MAIN BroadcastNode

// run: 3e
// caught for: too many messages
// seeds: 1
// look-alike: challenges/3e.java

/** Nothing is faster than to tell everybody at once, and be told by everybody that it has arrived: 24 messages, and 24 more. */
final class BroadcastNode extends AcknowledgingNode {
    BroadcastNode() {
        on(Broadcast.class, m -> {
            if (seen.add(m.message()))
                for (var peer : peers()) go(() -> retry(() -> rpc(peer, new Deliver(m.message()))));
            return new BroadcastOk();
        });
    }
}
