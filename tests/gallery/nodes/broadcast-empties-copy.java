///usr/bin/env jbang "$0" "$@" ; exit $?
//JAVA 25+
//DEPS tools.jackson.core:jackson-databind:3.3.0
//SOURCES ../../../shared/node/*.java
//SOURCES messages/BroadcastMessages.java
//SOURCES parts/TellsFreshNode.java
//MAIN BroadcastNode

import java.util.LinkedHashSet;

/** A node takes what it has told out of the copy that it goes through; that others come to the set meanwhile is right. */
final class BroadcastNode extends TellsFreshNode {
    @Override
    void tellFresh() {
        var values = new LinkedHashSet<>(fresh);
        for (var value : values) { // blamed
            for (var peer : peers()) rpc(peer, new Tell(value));
            values.remove(value);
        }
    }

    void main() {
        serve();
    }
}
