///usr/bin/env true; exec "$(dirname "$0")/../../jbang" run "$0" "$@"
//JAVA 25+
//SOURCES ../../shared/node/*.java
//SOURCES ../8c.java
//MAIN WholeLogNode

// idea: Keep the whole log, as in stage 8c
// source: 8c.java, unchanged
// run: 8d --disk-quota 1 --time-limit 2 --rate 20
// caught for: node failure
// told: filled its disk
// seeds: 3

/** Every operation adds a record to the file and nothing removes one, so the file outgrows any quota. */
final class WholeLogNode extends DurableNode {
    @Override
    void main() {
        serve();
    }
}
