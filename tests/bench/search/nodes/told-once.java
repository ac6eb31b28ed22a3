///usr/bin/env jbang "$0" "$@" ; exit $?
//SOURCES ../../../../shared/node/*.java
//SOURCES ../../../gallery/nodes/parts/ReceivingNode.java
//MAIN BroadcastNode

/** Each value is sent to every peer once, which is enough only where no message is lost. */
final class BroadcastNode extends ReceivingNode {
    BroadcastNode() {
        on(Broadcast.class, m -> {
            if (seen.add(m.message())) for (var peer : peers()) send(peer, new Deliver(m.message()));
            return new BroadcastOk();
        });
    }
}
