///usr/bin/env jbang "$0" "$@" ; exit $?
//JAVA 25+
//SOURCES ../../../shared/node/*.java
//SOURCES ../../../challenges/8a.java
//MAIN QuietNode

// run: 8a
// caught for: unstable leader
// seeds: 10

/** A leader announces itself once, and then sends no more heartbeats. */
final class QuietNode extends ElectionNode {
    @Override
    void startLeading() {
        peers().forEach(super::sendHeartbeat);
    }

    @Override
    void sendHeartbeat(String peer) {}
}
