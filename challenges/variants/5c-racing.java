///usr/bin/env true; exec "$(dirname "$0")/../../jbang" run "$0" "$@"
//JAVA 25+
//SOURCES ../../shared/node/*.java
//SOURCES ../../shared/kv/*.java
//SOURCES ../5c.java
//MAIN RacingNode

// idea: The solution without the hand-over
// source: 5c.java with one step taken out
// passes: 5c --time-limit 5

/** Every node is its own writer, so the nodes race for each slot. */
final class RacingNode extends LogNode {
    @Override
    void handOver(Batch batch) {
        writer = id();
    }

    @Override
    void main() {
        serve();
    }
}
