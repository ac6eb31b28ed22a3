///usr/bin/env true; exec "$(dirname "$0")/../../jbang" run "$0" "$@"
//JAVA 25+
//SOURCES ../../shared/node/*.java
//SOURCES ../3e.java
//SOURCES parts/Tree.java
//MAIN TreeBatchNode

// idea: Tree with fan-out 4 and batches
// source: 3e.java, with the shape of 3d-tree4.java
// passes: 3c
// run: 3e
// caught for: too slow
// seeds: 3

import java.util.List;

/** 3e.java in a tree with fan-out 4. Every inner node is a hub, so a value waits at up to four hubs. */
final class TreeBatchNode extends BroadcastNode {
    @Override
    List<String> neighbours() {
        return Tree.neighbours(nodes(), id(), 4);
    }

    @Override
    boolean isHub() {
        return neighbours().size() > 1;
    }

    @Override
    void main() {
        serve();
    }
}
