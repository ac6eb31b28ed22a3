///usr/bin/env true; exec "$(dirname "$0")/../../jbang" run "$0" "$@"
//JAVA 25+
//SOURCES ../../shared/node/*.java
//SOURCES 3d-grid.java
//MAIN RingNode

// idea: Ring
// source: github.com/king-11/gossip-glomers tried it before a tree
// passes: 3c
// survives: partition, one-way, link, loss, duplication, reordering, spike, slow, pause, clock
// run: 3d
// caught for: too slow
// told: ms median stable latency; must be below 400
// seeds: 3

import java.util.LinkedHashSet;
import java.util.List;

/**
 * 3d-line.java with its ends joined: twice as fast and still too slow, 12 hops to the far side, for two messages a broadcast
 * more. Any one link may be cut.
 */
final class RingNode extends GridNode {
    @Override
    List<String> neighbours() {
        int here = nodes().indexOf(id());
        int count = nodes().size();
        var neighbours = new LinkedHashSet<String>();
        neighbours.add(nodes().get((here + 1) % count));
        neighbours.add(nodes().get((here + count - 1) % count));
        return List.copyOf(neighbours);
    }

    void main() {
        serve();
    }
}
