///usr/bin/env jbang "$0" "$@" ; exit $?
//SOURCES ../../../shared/node/*.java
//SOURCES parts/AcknowledgingNode.java
//MAIN BroadcastNode

/** Each peer is told when the one before it has answered: the last of them waits for all others. */
final class BroadcastNode extends AcknowledgingNode {
    BroadcastNode() {
        on(Broadcast.class, m -> {
            if (seen.add(m.message()))
                go(() -> peers().forEach(peer -> retry(() -> rpc(peer, new Deliver(m.message())))));
            return new BroadcastOk();
        });
    }
}
