///usr/bin/env true; exec "$(dirname "$0")/../../jbang" run "$0" "$@"
//JAVA 25+
//SOURCES ../../shared/node/*.java
//SOURCES 8b-read-index.java
//MAIN LocalReadNode

// idea: The leader reads its store without asking
// source: the mistake that section 8 of the Raft paper warns of
// run: 8b
// caught for: nonlinearizable
// seeds: 3

/** A leader that is cut off does not know that it has been replaced, and goes on serving its old values. */
final class LocalReadNode extends ReadIndexNode {
    @Override
    void confirmLeadership(long term) {}

    @Override
    void main() {
        serve();
    }
}
