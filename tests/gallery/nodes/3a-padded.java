///usr/bin/env jbang "$0" "$@" ; exit $?
//JAVA 25+
//SOURCES ../../../shared/node/*.java
//MAIN BroadcastNode

// run: 3a
// caught for: phantom
// told: read 0, which no client sent
// caught for: duplicated
// seeds: 10
// look-alike: challenges/3a.java

import node.Node;
import node.Request;

/** Keeps the values in an array. A read returns the whole array, so each unused slot appears as a zero. */
final class BroadcastNode extends Node {
    record Topology() implements Request<TopologyOk> {}

    record TopologyOk() {}

    record Broadcast(long message) implements Request<BroadcastOk> {}

    record BroadcastOk() {}

    record Read() implements Request<ReadOk> {}

    record ReadOk(long[] messages) {}

    // tag::node[]
    private final long[] values = new long[1_000];
    private int size;

    BroadcastNode() {
        on(Topology.class, request -> new TopologyOk());
        on(Broadcast.class, request -> {
            values[size] = request.message();
            size++;
            return new BroadcastOk();
        });
        on(Read.class, request -> new ReadOk(values));
    }
    // end::node[]

    void main() {
        serve();
    }
}
