///usr/bin/env true; exec "$(dirname "$0")/../../jbang" run "$0" "$@"
//JAVA 25+
//DEPS tools.jackson.core:jackson-databind:3.3.0
//SOURCES ../../shared/node/*.java
//SOURCES parts/BroadcastNode.java
//SOURCES 3d-grid.java
//MAIN SmallGridNode

// idea: Flood the suggested grid, with retries
// source: jepsen-io/maelstrom, doc/03-broadcast
// passes: 3b
// survives: partition, one-way, link, loss, duplication, reordering, spike, slow, pause, clock

/**
 * What most people send first: the topology says who my neighbours are, so I tell them. See 3d-grid.java, of which this is
 * all. With five nodes a value takes up to three hops and crosses some links in both directions.
 */
final class SmallGridNode extends GridNode {
    @Override
    void main() {
        serve();
    }
}
