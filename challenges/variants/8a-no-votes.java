///usr/bin/env true; exec "$(dirname "$0")/../../jbang" run "$0" "$@"
//JAVA 25+
//SOURCES ../../shared/node/*.java
//SOURCES ../8a.java
//MAIN SelfAppointedNode

// idea: The first node to time out leads, without votes
// source: a first attempt at 8a.java
// run: 8a
// caught for: node failure
// told: leader of term
// seeds: 20

/**
 * A node that misses its leader's heartbeats appoints itself for the next term. Two nodes that cannot hear each other
 * both do so, and the term has two leaders.
 */
final class SelfAppointedNode extends ElectionNode {
    @Override
    void startElection() {
        takeOver();
        invariants.agree("leader of term " + currentTerm, id());
        hints.label("role", "leader");
        hints.mark("became leader");
    }

    // tag::attempt[]
    /** Runs when no heartbeat has arrived for a while. */
    private void takeOver() {
        currentTerm++;
        role = Role.LEADER;
        leader = id();
        peers().forEach(peer -> send(peer, new Heartbeat(currentTerm)));
    }
    // end::attempt[]

    @Override
    void main() {
        serve();
    }
}
