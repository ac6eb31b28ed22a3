///usr/bin/env true; exec "$(dirname "$0")/../../jbang" run "$0" "$@"
//JAVA 25+
//SOURCES ../../shared/node/*.java
//SOURCES 6c-first-hand.java
//SOURCES ../6c.java
//MAIN OvertakingNode

// idea: Retry each batch on its own, as in stage 6b
// source: the replication of 6b.java, on the outboxes of 6c.java
// passes: 6c
// run: 6c --consistency-models strong-session-causal --rate 50 --time-limit 8 --nemesis-interval 2
// caught for: causality-violation-process
// seeds: 12

/**
 * Sends a batch without waiting for the previous one to be acknowledged, as 6b.java does. A batch can then overtake the
 * one that holds its causes, even with two nodes.
 */
final class OvertakingNode extends FirstHandNode {
    @Override
    void flush(String peer) {
        go(() -> super.flush(peer));
    }

    @Override
    void main() {
        serve();
    }
}
