///usr/bin/env true; exec "$(dirname "$0")/../../jbang" run "$0" "$@"
//JAVA 25+
//SOURCES ../../shared/node/*.java
//SOURCES 3d-tree2.java
//SOURCES 3d-grid.java
//SOURCES parts/Tree.java
//MAIN Tree3Node

// idea: Tree with fan-out 3
// source: jepsen-io/maelstrom, doc/03-broadcast
// passes: 3c
// survives: partition, one-way, link, loss, duplication, reordering, spike, slow, pause, clock
// run: 3d
// caught for: too slow
// told: ms median stable latency; must be below 400
// seeds: 3

/**
 * 3d-tree2.java with three children a node. The lowest leaves are six hops apart, which is the limit of 3d to the millisecond;
 * and half of all values take more than the four hops that it allows the median.
 */
final class Tree3Node extends TreeNode {
    @Override
    int fanOut() {
        return 3;
    }

    void main() {
        serve();
    }
}
