///usr/bin/env true; exec "$(dirname "$0")/../../jbang" run "$0" "$@"
//JAVA 25+
//SOURCES ../../shared/node/*.java
//SOURCES ../8c.java
//MAIN UnsyncedNode

// idea: Write everything, but never sync
// source: 8c.java without its wait for the disk
// run: 8c --time-limit 5 --rate 30 --nemesis power-loss --nemesis-interval 0.5
// caught for: node failure
// seeds: 20

/** Acknowledges entries that are not durable yet. A power loss can remove a committed entry from every node. */
final class UnsyncedNode extends DurableNode {
    @Override
    void persist() {}

    @Override
    void main() {
        serve();
    }
}
