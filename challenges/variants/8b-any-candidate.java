///usr/bin/env true; exec "$(dirname "$0")/../../jbang" run "$0" "$@"
//JAVA 25+
//SOURCES ../../shared/node/*.java
//SOURCES ../8b.java
//MAIN AnyCandidateNode

// idea: Vote for any candidate, whatever its log
// source: a first attempt at 8b.java
// run: 8b --time-limit 3 --rate 30 --nemesis-interval 0.3
// caught for: node failure
// told: Leader Completeness|entry applied at index
// seeds: 20

/**
 * Keeps the election of stage 8a as it is. A node that has missed committed entries can become leader, and then puts
 * its own entries in their place.
 */
final class AnyCandidateNode extends ReplicationNode {
    @Override
    boolean isUpToDate(RequestVote request) {
        return true;
    }

    @Override
    void main() {
        serve();
    }
}
