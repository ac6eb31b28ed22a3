///usr/bin/env jbang "$0" "$@" ; exit $?
//SOURCES ../../../shared/node/*.java
//SOURCES parts/AcknowledgingNode.java
//MAIN BroadcastNode

/** A client is answered when all nodes have the value. But one that begins anew asks nobody what there is. */
final class BroadcastNode extends AcknowledgingNode {
    BroadcastNode() {
        on(Broadcast.class, m -> {
            seen.add(m.message());
            for (var peer : peers()) retry(() -> rpc(peer, new Deliver(m.message())));
            return new BroadcastOk();
        });
    }
}
