///usr/bin/env jbang "$0" "$@" ; exit $?
//JAVA 25+
//SOURCES ../../../shared/node/*.java
//SOURCES ../../../challenges/8a.java
//MAIN RestlessNode

// run: 8a
// caught for: unstable leader
// seeds: 10

/** A heartbeat does not reset the follower's election timer. */
final class RestlessNode extends ElectionNode {
    @Override
    void follow(String sender) {
        role = Role.FOLLOWER;
        leader = sender;
    }
}
