///usr/bin/env jbang "$0" "$@" ; exit $?
//JAVA 25+
//SOURCES ../../../shared/node/*.java
//SOURCES ../../../challenges/8a.java
//MAIN HastyNode

// run: 8a
// caught for: two leaders
// seeds: 10

/** A candidate tells clients that it is the leader before it has any votes. */
final class HastyNode extends ElectionNode {
    @Override
    void startElection() {
        super.startElection();
        leader = id();
    }
}
