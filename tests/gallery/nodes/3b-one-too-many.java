///usr/bin/env jbang "$0" "$@" ; exit $?
//SOURCES ../../../shared/node/*.java
//SOURCES parts/ReceivingNode.java
//MAIN BroadcastNode

// run: 3b
// caught for: node failure
// told: sent a message to n5, which does not exist
// seeds: 1
// look-alike: challenges/3b.java

/** The names of the nodes are counted out, and by one too many. They are in the init message. */
final class BroadcastNode extends ReceivingNode {
    BroadcastNode() {
        on(Broadcast.class, m -> {
            seen.add(m.message());
            for (int i = 0; i <= nodes().size(); i++) send("n" + i, new Deliver(m.message())); // blamed
            return new BroadcastOk();
        });
    }
}
