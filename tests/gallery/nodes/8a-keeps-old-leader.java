///usr/bin/env jbang "$0" "$@" ; exit $?
//JAVA 25+
//DEPS tools.jackson.core:jackson-databind:3.3.0
//SOURCES ../../../shared/node/*.java
//SOURCES ../../../challenges/8a.java
//MAIN LoyalNode

// run: 8a --rate 200 --time-limit 15 --nemesis-interval 1
// caught for: two leaders
// seeds: 10

/** A node that begins a new term still names the leader of the old one. */
final class LoyalNode extends ElectionNode {
    @Override
    void startElection() {
        String oldLeader = leader;
        super.startElection();
        leader = oldLeader;
    }

    @Override
    void main() {
        serve();
    }
}
