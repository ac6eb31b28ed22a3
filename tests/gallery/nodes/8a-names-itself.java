///usr/bin/env jbang "$0" "$@" ; exit $?
//JAVA 25+
//SOURCES ../../../shared/node/*.java
//SOURCES ../../../challenges/8a.java
//MAIN VainNode

// run: 8a
// caught for: two leaders
// seeds: 10

/** A follower mistakes a heartbeat's receiver for its sender. */
final class VainNode extends ElectionNode {
    @Override
    void follow(String sender) {
        super.follow(id());
    }
}
