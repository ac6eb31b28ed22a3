///usr/bin/env jbang "$0" "$@" ; exit $?
//SOURCES ../../../shared/node/*.java
//SOURCES parts/AcknowledgingNode.java
//MAIN BroadcastNode

// run: 3c --rate 50
// warned of: diverged
// seeds: 20

/**
 * A value is told to one node after the other, and the client hears of a timeout where one does not answer. That is honest;
 * but some nodes have the value then, and the others will never have it.
 */
final class BroadcastNode extends AcknowledgingNode {
    BroadcastNode() {
        on(Broadcast.class, m -> {
            for (var node : nodes()) rpc(node, new Deliver(m.message()));
            return new BroadcastOk();
        });
    }
}
