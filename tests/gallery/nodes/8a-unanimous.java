///usr/bin/env jbang "$0" "$@" ; exit $?
//JAVA 25+
//SOURCES ../../../shared/node/*.java
//SOURCES ../../../challenges/8a.java
//MAIN UnanimousNode

// run: 8a
// caught for: no leader
// seeds: 10

/** A candidate needs every vote, so no leader is elected during a partition. */
final class UnanimousNode extends ElectionNode {
    @Override
    int majority() {
        return nodes().size();
    }
}
