///usr/bin/env jbang "$0" "$@" ; exit $?
//JAVA 25+
//DEPS tools.jackson.core:jackson-databind:3.3.0
//SOURCES ../../../shared/node/*.java
//SOURCES messages/BroadcastMessages.java
//SOURCES parts/TellsFreshNode.java
//MAIN BroadcastNode

/** A node takes what it has told out of the set that it goes through. */
final class BroadcastNode extends TellsFreshNode {
    @Override
    void tellFresh() {
        for (var value : fresh) { // blamed
            for (var peer : peers()) go(() -> rpc(peer, new Tell(value)));
            fresh.remove(value);
        }
    }

    void main() {
        serve();
    }
}
