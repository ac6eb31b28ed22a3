///usr/bin/env jbang "$0" "$@" ; exit $?
//SOURCES ../../../../shared/node/*.java
//SOURCES ../../../gallery/nodes/parts/SeenValuesNode.java
//MAIN BroadcastNode

/** Has no room for a fourth value. */
final class BroadcastNode extends SeenValuesNode {
    BroadcastNode() {
        on(Broadcast.class, m -> {
            if (seen.size() < 3) seen.add(m.message());
            return new BroadcastOk();
        });
    }
}
